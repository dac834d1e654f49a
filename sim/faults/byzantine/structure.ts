/**
 * Reads and replaces the fields of a message by path (`entries.0.term`). Lies are derived from the
 * messages of the correct code, so the adversary needs no knowledge of the protocol.
 */
import { EventKind, isForkable, type PendingEvent, type Signature } from '../../engine/index.ts';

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

/** Whether the field gives the position of its record. */
export function isPlace(name: string, value: unknown): value is number {
  return typeof value === 'number' && isPosition(name);
}

/** The names that a field may have if it tells the kind of its record. */
export const NAMES_A_TYPE = /(?:type|kind|phase|step|method|action|op|tag|code)$/i;

/** A header may repeat the type of its message, under a name of its own. */
export function isTypeField(name: string): boolean {
  return name === 'type' || (name.includes(LIFTED) && /(?:type|kind)$/i.test(name));
}

/**
 * What tells a flat record from one with other fields: the names of its headers, and each field
 * that may name a type.
 */
export function kindOf(record: Readonly<Record<string, unknown>>): string {
  const names = Object.keys(record);
  const headers = new Set(names.map((name) => name.slice(0, name.lastIndexOf(LIFTED) + 1)));
  headers.delete('');
  const types = names.filter((name) => NAMES_A_TYPE.test(name) && typeof record[name] !== 'object');
  return JSON.stringify([...headers, ...types.map((name) => record[name])]);
}

/** Whether a payload may be altered: messages between nodes, and answers to clients. */
export function isAlterable({ kind }: PendingEvent): boolean {
  return kind === EventKind.message || kind === EventKind.response;
}

/** The type of a message, or of the response in an answer. */
export function typeOf(payload: object | null): string {
  const { type, response } = payload as { type?: string; response?: { type: string } };
  return type ?? response?.type ?? '';
}

/** The scalar fields of a payload, in order, without signatures. */
export function leavesOf(payload: object | null): Field<Scalar>[] {
  return fieldsWhere(payload, isScalar).filter(({ path }) => !isEnvelope(payload, path));
}

/** The lists in a payload that are not empty. */
export function listsOf(payload: object | null): Field<readonly unknown[]>[] {
  return fieldsWhere(payload, Array.isArray).filter(({ value }) => value.length > 0);
}

export function signaturesOf(payload: object): Field<Signature>[] {
  return fieldsWhere(payload, isSignature);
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

function fieldsWhere<T>(
  payload: object | null,
  isMeant: (value: unknown) => value is T,
): Field<T>[] {
  const found: Field<T>[] = [];
  let left = MOST_FIELDS;
  const enter = (inside: object, at: string, called: string) => {
    for (const [key, item] of Object.entries(inside)) {
      if (left-- <= 0) return;
      const itemName = Array.isArray(inside) ? called : key;
      const itemPath = at === '' ? key : `${at}.${key}`;
      if (isMeant(item)) found.push({ path: itemPath, name: itemName, value: item });
      const isPlain = typeof item === 'object' && item !== null && !isForkable(item as object);
      if (isPlain && !isSignature(item)) enter(item as object, itemPath, itemName);
    }
  };
  enter(payload ?? {}, '', '');
  return found;
}

/** Fields that dispatch depends on: the type, and an answer's sequence number and status. */
function isEnvelope(payload: object | null, path: string): boolean {
  if (path === 'type') return true;
  const isAnswer = payload !== null && 'response' in payload;
  return isAnswer && !/^response\.(?:value|hint|provisional)/.test(path);
}

function isScalar(value: unknown): value is Scalar {
  return value === null || ['string', 'number', 'boolean'].includes(typeof value);
}
