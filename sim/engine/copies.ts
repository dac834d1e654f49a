/**
 * The copies that make a user's protocol run alike in a run, a search and a replay. A built-in
 * protocol changes no message and has no object twice in a state, so it needs none of them.
 */
import { clone, isForkable } from './clone.ts';
import { mix } from './hash.ts';
import { DEEPEST, isObject, isRecord } from './plain.ts';
import type { AnyProtocol } from './protocol.ts';

export type Copy = <T>(value: T) => T;

type Fields = Record<string, unknown>;

/** Whether its handlers come from a user's module. A class copies its own values. */
export function isOfUser(protocol: AnyProtocol): boolean {
  return (protocol as { readonly isBuiltIn?: boolean }).isBuiltIn === false;
}

/** The function that copies the states of this protocol. */
export function stateCopyOf(protocol: AnyProtocol): Copy {
  return isOfUser(protocol) ? cloneGraph : clone;
}

interface Border {
  readonly copiesMessages?: boolean;
}

/** What a node gets of a message, a request or the options, and a client of a reply. */
export function acrossBorder<T>({ copiesMessages }: Border, value: T): T {
  return copiesMessages === true ? cloneGraph(value) : value;
}

/** Null if messages travel as they are. */
export function sentCopiesFor({ copiesMessages }: Border): SentCopies | null {
  return copiesMessages === true ? new SentCopies() : null;
}

/**
 * Copies the messages that one step sends. An object that is sent again unchanged keeps its copy,
 * because Byzantine nodes recognize a broadcast by that.
 */
export class SentCopies {
  private original: object | null = null;
  private copy: object | null = null;

  beginStep(): void {
    this.original = null;
  }

  of<Message extends object>(message: Message): Message {
    if (message !== this.original || !isUnchanged(message, this.copy, 0)) {
      this.original = message;
      this.copy = cloneGraph(message);
    }
    return this.copy as Message;
  }
}

/** A value that contains itself counts as changed. */
function isUnchanged(value: unknown, copy: unknown, depth: number): boolean {
  if (Object.is(value, copy)) return true;
  if (!isObject(value) || !isObject(copy) || depth > DEEPEST) return false;
  if (isForkable(value)) return isForkable(copy) && value.version === copy.version;
  if (Array.isArray(value) !== Array.isArray(copy)) return false;
  const [fields, copied] = [Object.keys(value), Object.keys(copy)];
  return (
    fields.length === copied.length &&
    fields.every((name, i) => name === copied[i] && isUnchanged(value[name], copy[name], depth + 1))
  );
}

/**
 * Like `clone`, but parts that are one object in `value` are one object in the copy too. Parts that
 * are not plain data, such as a `Map`, stay the same object.
 */
function cloneGraph<T>(value: T): T {
  if (typeof value !== 'object' || value === null) return value;
  // `Object.freeze({ type, log })` does not freeze the log, and no check has done so yet.
  const isShared = Object.isFrozen(value) && Object.values(value).every(Object.isFrozen);
  return isShared && !isForkable(value) ? value : (copyOf(value, new Seen()) as T);
}

function partOf(value: object, seen: Seen): object {
  if (Object.isFrozen(value) && !isForkable(value)) return value;
  return seen.get(value) ?? copyOf(value, seen);
}

function copyOf(value: object, seen: Seen): object {
  if (Array.isArray(value)) {
    const list: unknown[] = seen.add(value, value.slice());
    for (let i = 0; i < list.length; i++) {
      const item = list[i];
      if (typeof item === 'object' && item !== null) list[i] = partOf(item, seen);
    }
    return list;
  }
  if (isForkable(value)) return seen.add(value, value.fork());
  const copy = shallowCopyOf(value);
  if (copy === null) return value;
  seen.add(value, copy);
  // Reading each field by its name is slow, and most fields need no copy.
  const contents = Object.values(copy);
  let fields: string[] | undefined;
  for (let i = 0; i < contents.length; i++) {
    const content = contents[i];
    if (typeof content !== 'object' || content === null) continue;
    const part = partOf(content, seen);
    if (part !== content) copy[(fields ??= Object.keys(copy))[i] as string] = part;
  }
  return copy;
}

/** Null unless it is plain data. A table without a prototype must not gain one. */
function shallowCopyOf(value: object): Fields | null {
  // With many shapes this is faster than a spread, but it would call the setter of `__proto__`.
  if (value.constructor === Object && !Object.hasOwn(value, '__proto__')) {
    return Object.assign({}, value) as Fields;
  }
  if (!isRecord(value)) return null;
  if (Object.getPrototypeOf(value) !== null) return { ...value };
  return Object.assign(Object.create(null) as Fields, value);
}

/** Up to this many objects, a list is searched faster than a `Map` is filled. */
const MOST_LISTED = 32;

/** The objects that have been copied, each with its copy. */
class Seen {
  /** Originals at even places, each followed by its copy. */
  private readonly pairs: object[] = [];
  private others: Map<object, object> | null = null;

  get(original: object): object | undefined {
    const { pairs } = this;
    for (let i = 0; i < pairs.length; i += 2) if (pairs[i] === original) return pairs[i + 1];
    return this.others?.get(original);
  }

  add<Copied extends object>(original: object, copy: Copied): Copied {
    if (this.pairs.length < 2 * MOST_LISTED) this.pairs.push(original, copy);
    else (this.others ??= new Map()).set(original, copy);
    return copy;
  }
}

/**
 * A hash of which parts of a value are one object; 0 if none are. Two states with equal contents
 * behave differently if it differs.
 */
export function sharingIn(whole: unknown): number {
  const places = new Map<object, number>();
  let hash = 0;
  let place = 0;
  const visit = (value: unknown): void => {
    place++;
    if (typeof value !== 'object' || value === null) return;
    const first = places.get(value);
    if (first !== undefined) {
      hash = mix(mix(hash, first), place);
    } else if (isForkable(value) || !Object.isFrozen(value)) {
      places.set(value, place);
      if (!isForkable(value)) Object.values(value).forEach(visit);
    }
  };
  visit(whole);
  return hash;
}
