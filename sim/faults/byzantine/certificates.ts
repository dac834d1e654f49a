/**
 * Learns what the certificates in a class's messages prove: which votes they hold, and which fields
 * of the message repeat those of the votes. All messages here are flat.
 */
import { isEqual } from '../../engine/index.ts';
import { isRecord } from './flat.ts';
import { holdsSignature, signatureOf, type Part } from './parts.ts';
import { kindOf } from './shapes.ts';
import { isSignature, isTypeField, ownName } from './structure.ts';

type Path = readonly string[];

/** A field of a message that repeats a field of the votes. */
interface Binding {
  readonly path: Path;
  readonly field: string;
}

/** A list, or a table by signer, of the signatures or votes of several nodes. */
export interface Certificate {
  /** The kind of the messages that have it, and where. */
  readonly kind: string;
  readonly path: Path;
  /** Such a message, and a vote whose signature it holds. */
  readonly example: Part;
  readonly vote: Part;
  /** The field of a vote that has the signature. */
  readonly seal: string;
  readonly bindings: readonly Binding[];
}

export function certificatesIn(messages: readonly Part[]): Certificate[] {
  const origins = new Map<number, Pick<Certificate, 'vote' | 'seal'>>();
  for (const vote of messages) {
    for (const [seal, value] of Object.entries(vote)) {
      if (isSignature(value)) origins.set(value.tag, { vote, seal });
    }
  }
  const found = new Map<string, Certificate>();
  for (const example of messages) {
    const fields = fieldsIn(example);
    for (const { path } of fields) {
      const items = itemsAt(example, path);
      const origin = items.map((item) => origins.get(signatureOf(item)?.tag ?? 0)).find(Boolean);
      if (origin === undefined || items.length < 2) continue;
      const kind = kindOf(example);
      const key = [kind, kindOf(origin.vote), ...path].join();
      const first = { kind, path, example, ...origin, bindings: bindingsOf(fields, origin.vote) };
      const known = found.get(key) ?? first;
      // Two numbers may happen to be equal in one message.
      const holds = (one: Binding): boolean =>
        isEqual(valueIn(example, one.path), origin.vote[one.field]);
      found.set(key, { ...known, bindings: known.bindings.filter(holds) });
    }
  }
  return [...found.values()];
}

/** The signed items of a certificate, or none if there is no certificate at this path. */
export function itemsAt(message: Part, path: Path): Part[] {
  const value = valueIn(message, path);
  const isTable =
    isRecord(value) && Object.keys(value).every((key) => signatureOf(value[key])?.signer === key);
  const items: unknown[] = Array.isArray(value) ? value : isTable ? Object.values(value) : [];
  return items.every((item) => signatureOf(item) !== undefined) ? (items as Part[]) : [];
}

/** What the message claims that the votes say, by the fields of a vote. */
export function claimIn(message: Part, { bindings }: Certificate): Part {
  return Object.fromEntries(bindings.map(({ path, field }) => [field, valueIn(message, path)]));
}

/** The message with this claim and these items. A record that it lacks is that of the example. */
export function withCertificate(
  message: Part,
  { path, example, bindings }: Certificate,
  claim: Part,
  items: readonly Part[],
): Part {
  const group = Array.isArray(valueIn(example, path))
    ? items
    : Object.fromEntries(items.map((item) => [signatureOf(item)?.signer, item]));
  return bindings.reduce(
    (said, one) => withValueIn(said, example, one.path, claim[one.field]),
    withValueIn(message, example, path, group),
  );
}

/**
 * A message may say twice what its votes are for, as a block names its parent beside that parent's
 * certificate. In each version, one of those fields is that of another claim.
 */
export function withOneMismatch(message: Part, certificate: Certificate, claim: Part): Part[] {
  const { bindings, example } = certificate;
  return bindings
    .filter((one) => bindings.some((other) => other !== one && other.field === one.field))
    .filter(({ path, field }) => !isEqual(valueIn(message, path) ?? claim[field], claim[field]))
    .map(({ path, field }) => withValueIn(message, example, path, claim[field]));
}

export function valueIn(message: Part, path: Path): unknown {
  return path.reduce<unknown>((whole, name) => (whole as Part | null)?.[name], message);
}

function withValueIn(
  record: Part,
  example: Part,
  [name = '', ...rest]: Path,
  value: unknown,
): Part {
  if (rest.length === 0) return { ...record, [name]: value };
  const model = example[name] as Part;
  const inner = record[name];
  return { ...record, [name]: withValueIn(isRecord(inner) ? inner : model, model, rest, value) };
}

/** All fields, also of the records inside, but none in a list. */
function fieldsIn(record: Part, outer: Path = []): { path: Path; value: unknown }[] {
  return Object.entries(record).flatMap(([name, value]) => {
    const path = [...outer, name];
    return [{ path, value }, ...(isRecord(value) ? fieldsIn(value, path) : [])];
  });
}

/** A field with the name of a vote's field repeats only that one. */
function bindingsOf(fields: readonly { path: Path; value: unknown }[], vote: Part): Binding[] {
  const stated = Object.keys(vote).filter((one) => !isTypeField(one) && !holdsSignature(vote[one]));
  return fields.flatMap(({ path, value }) => {
    const namesakes = stated.filter((field) => ownName(field) === ownName(path.at(-1) as string));
    const candidates = namesakes.length > 0 ? namesakes : stated;
    return candidates
      .filter((field) => isEqual(vote[field], value))
      .map((field) => ({ path, field }));
  });
}
