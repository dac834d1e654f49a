/**
 * Learns what the certificates in a class's messages prove: which votes they hold, and which fields
 * of the message repeat those of the votes. A vote may name its block only by a digest, so it
 * counts as having the fields of the proposal that it answers. All messages here are flat.
 */
import { isEqual, isObject } from '../../../engine/index.ts';
import { isRecord } from '../flat.ts';
import { holdsSignature, isBySigner, signatureOf, type Part } from '../parts.ts';
import { positionsOf } from './borrow.ts';
import { isSignature, isTypeField, kindOf, ownName } from '../structure.ts';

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

/** A message's quorum of other messages, and the certificate that each of those may have. */
export interface Nesting {
  readonly quorum: Certificate;
  readonly member: Certificate;
}

/** Begins the name of a field that a vote has from its proposal. */
export const OF_PROPOSAL = '$proposed ';

/** The certificates in `examples`, which are among the messages. */
export function certificatesIn(messages: readonly Part[], examples = messages): Certificate[] {
  const origins = new Map<number, Pick<Certificate, 'vote' | 'seal'>>();
  for (const vote of messages) {
    for (const [seal, value] of Object.entries(vote)) {
      if (isSignature(value) && !origins.has(value.tag)) origins.set(value.tag, { vote, seal });
    }
  }
  const found = new Map<string, Certificate>();
  for (const example of examples) {
    const fields = fieldsIn(example);
    for (const { path } of fields) {
      const items = itemsAt(example, path);
      const sources = items.flatMap((item) => origins.get(signatureOf(item)?.tag ?? 0) ?? []);
      const [origin] = sources;
      if (origin === undefined || items.length < 2) continue;
      const kind = kindOf(example);
      const key = [kind, kindOf(origin.vote), ...path].join();
      const vote = withProposal(origin.vote, messages);
      const beside = fields.filter((one) => !isWithin(path, one.path));
      const first = { kind, path, example, ...origin, bindings: bindingsOf(beside, vote) };
      const known = found.get(key) ?? first;
      // Two numbers may happen to be equal in one message, and its author may be the first voter.
      const holds = ({ path: at, field }: Binding): boolean =>
        sources.every((one) => isEqual(valueIn(example, at), { ...vote, ...one.vote }[field]));
      found.set(key, { ...known, bindings: known.bindings.filter(holds) });
    }
  }
  return [...found.values()];
}

/** The quorum beside a certificate, if that proves what one of the quorum's members claims. */
export function nestingOf(proof: Certificate, all: readonly Certificate[]): Nesting | undefined {
  const members = all.filter(({ vote }) => kindOf(vote) === kindOf(proof.vote));
  return all
    .filter(({ kind }) => kind === proof.kind)
    .flatMap((quorum) => members.map((member) => ({ quorum, member })))
    .find(({ quorum, member }) => kindOf(quorum.vote) === member.kind);
}

/** The vote, with the content of the latest earlier message of each other type in its place. */
export function withProposal(vote: Part, messages: readonly Part[]): Part {
  const places = positionsOf(vote).map(([name, value]) => [ownName(name), value]);
  const isInPlace = (message: Part): boolean => {
    const theirs = positionsOf(message).map(([name, value]) => [ownName(name), value]);
    return places.every((place) => theirs.some((one) => isEqual(one, place)));
  };
  const earlier = messages.slice(0, messages.indexOf(vote));
  const content = earlier
    .filter((message) => message['type'] !== vote['type'] && isInPlace(message))
    .flatMap((message) =>
      Object.entries(message)
        .filter(([name, value]) => !(name in vote) && isContent(name, value))
        .map(([name, value]) => [
          `${OF_PROPOSAL}${String(message['type'])} ${ownName(name)}`,
          value,
        ]),
    );
  return { ...vote, ...Object.fromEntries(content) };
}

/** Whether a field may be a value, a digest or a block. */
export function isContent(name: string, value: unknown): boolean {
  return (
    !isTypeField(name) && !isSignature(value) && (typeof value === 'string' || isObject(value))
  );
}

function isWithin(path: Path, outer: Path): boolean {
  return outer.every((name, i) => path[i] === name);
}

/** The signed items of a certificate, or none if there is no certificate at this path. */
export function itemsAt(message: Part, path: Path): Part[] {
  const value = valueIn(message, path);
  const isTable = isRecord(value) && isBySigner(value);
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

/**
 * A quorum may consist of messages that have claims of their own, such as view changes. In these
 * versions, the attacker's member makes this claim. It is first or last, because ties go by order.
 */
export function withOwnClaim(self: string, message: Part, nesting: Nesting, claim: Part): Part[] {
  const { quorum, member } = nesting;
  const items = itemsAt(message, quorum.path);
  const own = items.find((item) => signatureOf(item)?.signer === self);
  if (own === undefined) return [message];
  const claiming = member.bindings
    .filter(({ path }) => (path[0] as string) in own)
    .reduce((said, one) => withValueIn(said, member.example, one.path, claim[one.field]), own);
  const others = items.filter((item) => item !== own);
  return [others.toSpliced(0, 0, claiming), [...others, claiming]].map((all) =>
    withCertificate(message, { ...quorum, bindings: [] }, claim, all),
  );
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

/**
 * A field with the name of a vote's field repeats only that one. A block is repeated as a whole,
 * because its digest would change with any of its fields.
 */
function bindingsOf(fields: readonly { path: Path; value: unknown }[], vote: Part): Binding[] {
  const proposed = Object.keys(vote).filter((name) => name.startsWith(OF_PROPOSAL));
  const stated = Object.keys(vote).filter(
    (name) => !proposed.includes(name) && !isTypeField(name) && !holdsSignature(vote[name]),
  );
  const all = fields.flatMap(({ path, value }) => {
    const namesakes = stated.filter((field) => ownName(field) === ownName(path.at(-1) as string));
    const isRepeated = (field: string): boolean => isEqual(vote[field], value);
    const direct = (namesakes.length > 0 ? namesakes : stated).filter(isRepeated);
    const repeated = direct.length > 0 ? direct : proposed.filter(isRepeated).slice(0, 1);
    return repeated.map((field) => ({ path, field }));
  });
  return all.filter(
    ({ path }) =>
      !all.some((outer) => outer.path.length < path.length && isWithin(path, outer.path)),
  );
}
