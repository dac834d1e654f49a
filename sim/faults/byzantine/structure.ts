/**
 * Reads and replaces the fields of a message by path (`entries.0.term`). Lies are derived from the
 * messages of the correct code, so the adversary needs no knowledge of the protocol.
 */
import { EventKind, isForkable, type Payload, type PendingEvent } from '../../engine/index.ts';

export type Scalar = string | number | boolean | null;

/** A field of a message. `name` is the last segment of its path that is not an array index. */
export interface Field<T> {
  readonly path: string;
  readonly name: string;
  readonly value: T;
}

/** Limits the fields examined, because a message such as a snapshot may be large. */
const MOST_FIELDS = 200;

/** Fields that give a message's position. A lie that keeps them looks plausible. */
const POSITIONS =
  /^(?:n|seq|.*(?:view|term|sequence|number|index|slot|round|ballot|epoch|height|timestamp))$/i;

/** In a flat message, it joins the name of a header and that of its field; see flat.ts. */
export const LIFTED = '\u001f';

/** The name that a field has in its own record. */
export function ownName(name: string): string {
  return name.slice(name.lastIndexOf(LIFTED) + 1);
}

export function isPosition(name: string): boolean {
  return POSITIONS.test(ownName(name));
}

/** A header may repeat the type of its message, under a name of its own. */
export function isTypeField(name: string): boolean {
  return name === 'type' || (name.includes(LIFTED) && /(?:type|kind)$/i.test(name));
}

/** Whether a payload may be altered: messages between nodes, and answers to clients. */
export function isAlterable({ kind }: PendingEvent): boolean {
  return kind === EventKind.message || kind === EventKind.response;
}

/** The type of a message, or of the response in an answer. */
export function typeOf(payload: Payload): string {
  const { type, response } = payload as { type?: string; response?: { type: string } };
  return type ?? response?.type ?? '';
}

/** The scalar fields of a payload, in order, without signatures. */
export function leavesOf(payload: Payload): Field<Scalar>[] {
  const found: Field<Scalar>[] = [];
  visit(payload, '', '', (path, name, value) => {
    if (isScalar(value) && !isEnvelope(payload, path)) found.push({ path, name, value });
  });
  return found;
}

/** The lists in a payload that are not empty. */
export function listsOf(payload: Payload): Field<readonly unknown[]>[] {
  const found: Field<readonly unknown[]>[] = [];
  visit(payload, '', '', (path, name, value) => {
    if (Array.isArray(value) && value.length > 0) found.push({ path, name, value });
  });
  return found;
}

/** Undefined when there is no such field. */
export function valueAt(root: unknown, path: string): unknown {
  return path.includes('.') ? path.split('.').reduce(partOf, root) : partOf(root, path);
}

function partOf(whole: unknown, key: string): unknown {
  const has = typeof whole === 'object' && whole !== null && Object.hasOwn(whole, key);
  return has ? (whole as Record<string, unknown>)[key] : undefined;
}

/** A copy with a new value in one field, which must exist. */
export function withValue<T>(root: T, path: string, value: unknown): T {
  const [key = '', ...rest] = path.split('.');
  const inner = (root as Record<string, unknown>)[key];
  const next = rest.length === 0 ? value : withValue(inner, rest.join('.'), value);
  if (Array.isArray(root)) return root.with(Number(key), next) as T;
  return { ...root, [key]: next };
}

/**
 * The first message with the content of the second. It keeps its positions, sender and signatures.
 * For example, a proposal for slot 5 gets the value that was proposed for slot 4.
 */
export function withContentOf<T extends object>(
  message: T,
  other: object,
  isSelf: (name: string, value: unknown) => boolean,
): T {
  const mixed: Record<string, unknown> = {};
  for (const [name, value] of Object.entries(message)) {
    const isPlace = typeof value === 'number' && isPosition(name);
    const stays = isTypeField(name) || isSelf(name, value) || isPlace || isSeal(value);
    const theirs = (other as Record<string, unknown>)[name];
    mixed[name] = stays || theirs === undefined ? value : theirs;
  }
  return mixed as T;
}

/** `{ signer, tag }`: what effects.sign gives. */
export function isSignature(value: unknown): value is { signer: string; tag: number } {
  if (typeof value !== 'object' || value === null) return false;
  const { signer, tag } = value as { signer?: unknown; tag?: unknown };
  return typeof signer === 'string' && typeof tag === 'number';
}

/** A signature, or a collection of only signatures, such as an authenticator. */
export function isSeal(value: unknown): boolean {
  if (isSignature(value)) return true;
  if (typeof value !== 'object' || value === null) return false;
  const parts = Object.values(value);
  return parts.length > 0 && parts.every(isSeal);
}

type Visitor = (path: string, name: string, value: unknown) => void;

function visit(value: unknown, path: string, name: string, visitor: Visitor): void {
  let left = MOST_FIELDS;
  const enter = (inside: object, at: string, called: string) => {
    for (const [key, item] of Object.entries(inside)) {
      if (left-- <= 0) return;
      const itemName = Array.isArray(inside) ? called : key;
      const itemPath = at === '' ? key : `${at}.${key}`;
      visitor(itemPath, itemName, item);
      const isPlain = typeof item === 'object' && item !== null && !isForkable(item as object);
      if (isPlain && !isSignature(item)) enter(item as object, itemPath, itemName);
    }
  };
  if (typeof value === 'object' && value !== null) enter(value, path, name);
}

/** Fields that dispatch depends on: the type, and an answer's sequence number and status. */
function isEnvelope(payload: Payload, path: string): boolean {
  if (path === 'type') return true;
  const isAnswer = payload !== null && 'response' in payload;
  return isAnswer && !/^response\.(?:value|hint|provisional)/.test(path);
}

function isScalar(value: unknown): value is Scalar {
  return value === null || ['string', 'number', 'boolean'].includes(typeof value);
}
