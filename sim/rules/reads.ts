/** Finds out what a rule reads, by calling it with proxies. */
import type { Literal } from './code.ts';
import { holds } from './result.ts';
import type { AnyRule, RuleArgument, RuleTime } from './view.ts';

export interface Read {
  readonly owner: object;
  /** The way to the owner, such as `nodes[].log`. It is empty for the object of all programs. */
  readonly path: string;
  /** The number of steps in `path`. */
  readonly depth: number;
  readonly name: string | symbol;
  readonly value: unknown;
  /** Set if the rule has called the value, as a method of a class. */
  readonly parameters?: readonly unknown[];
}

/** A rule may walk through a long history. After this many reads, inner values get no proxy. */
const MOST_READS = 2000;
/** That of an instance of a program, as in `worker[]`. */
const NODE_DEPTH = 2;
/** The methods of logs and maps that return their items. */
const GETTERS = new Set<string | symbol>(['at', 'get', 'slice']);

export const isIndex = (name: string): boolean => /^(?:-?\d|NaN$|undefined$|null$)/.test(name);

export function pathTo(path: string, name: string): string {
  if (path === '') return name;
  return isIndex(name) ? `${path}[]` : `${path}.${name}`;
}

export function readsOf(
  rule: AnyRule,
  argument: RuleArgument,
  time: RuleTime,
  mostReads = MOST_READS,
): Read[] {
  return new Spy(mostReads, ({ value }) => value).call(rule, argument, time).reads;
}

/** Experiments, in which the rule gets another value for a field that it has read. */
export class Trial {
  /** A rule may read one field of many objects, and only the first is tried. */
  private readonly tried = new Set<string>();
  private readonly spy: (valueOf: (read: Read) => unknown) => Spy;

  constructor(rule: AnyRule, argument: RuleArgument, time: RuleTime) {
    this.spy = (valueOf) => new Spy(MOST_READS, valueOf).call(rule, argument, time);
  }

  /** Whether the rule answers or reads differently for the two values, at one node or at all. */
  distinguishes(read: Read, one: unknown, other: unknown): boolean {
    if (!this.isFirst(read, `${String(one)} ${String(other)}`)) return false;
    return [true, false].some((isAtAll) => {
      const a = this.withValue(read, one, isAtAll);
      const b = this.withValue(read, other, isAtAll);
      return a?.isTrue !== b?.isTrue || a?.reads.length !== b?.reads.length;
    });
  }

  /** Whether the rule tells the literal from a value that is near it, and as true as it. */
  compares(read: Read, literal: Literal): boolean {
    const near = typeof literal === 'number' ? [literal - 0.5, literal + 0.5] : [`${literal}?`];
    return (literal ? near : [NaN]).some((other) => this.distinguishes(read, literal, other));
  }

  /** Whether the rule reads this member of a number or string, which is boxed to show that. */
  readsMember(read: Read, member: string): boolean {
    if (!this.isFirst(read, member)) return false;
    const box = Object(read.value) as object;
    const isMember = (name: string): boolean => pathTo('.', name) === pathTo('.', member);
    const { reads } = this.withValue(read, box, true);
    return reads.some(({ owner, name }) => owner === box && isMember(String(name)));
  }

  private isFirst({ path, name }: Read, question: string): boolean {
    const before = this.tried.size;
    return this.tried.add(`${path} ${String(name)} ${question}`).size > before;
  }

  private withValue({ owner, path, name }: Read, value: unknown, isAtAll: boolean): Spy {
    const isAt = (one: Read): boolean => (isAtAll ? one.path === path : one.owner === owner);
    return this.spy((one) => (one.name === name && isAt(one) ? value : one.value));
  }
}

class Spy {
  readonly reads: Read[] = [];
  isTrue = false;
  /** A rule may compare nodes by their identity. */
  private readonly proxies = new Map<object, object>();
  private readonly mostReads: number;
  private readonly given: (read: Read) => unknown;

  constructor(mostReads: number, given: (read: Read) => unknown) {
    this.mostReads = mostReads;
    this.given = given;
  }

  call(rule: AnyRule, argument: RuleArgument, time: RuleTime): this {
    const isList = Array.isArray(argument);
    const nodes = isList ? this.on(argument, 'nodes', 1) : this.on(argument, '', 0);
    try {
      const result = rule(nodes as never, this.on(time, 'time', NODE_DEPTH + 1) as RuleTime);
      if (result instanceof Promise) result.catch(() => {});
      this.isTrue = holds(result);
    } catch {
      // The run itself reports a rule that throws.
    }
    return this;
  }

  private on(owner: unknown, path: string, depth: number): unknown {
    if (typeof owner !== 'object' || owner === null) return owner;
    const known = this.proxies.get(owner);
    if (known !== undefined) return known;
    if (depth > NODE_DEPTH && this.reads.length >= this.mostReads) return owner;
    const isList = Array.isArray(owner);
    const proxy = new Proxy(targetFor(owner), {
      get: (target, name) => {
        const value: unknown = Reflect.get(isList ? target : owner, name);
        if (!isList || value === undefined) return this.read({ owner, path, depth, name, value });
        return typeof value === 'object' ? this.on(value, `${path}[]`, depth + 1) : value;
      },
    });
    this.proxies.set(owner, proxy);
    return proxy;
  }

  private read(read: Read): unknown {
    const { owner, path, depth, name } = read;
    const value = this.given(read);
    this.reads.push(read);
    if (typeof value === 'object') {
      // The rows of a table such as `progress.n2` share one path.
      const isRow = depth > NODE_DEPTH && /\d/.test(String(name));
      return this.on(value, isRow ? `${path}[]` : pathTo(path, String(name)), depth + 1);
    }
    if (typeof value !== 'function' || name === 'constructor') return value;
    return (...parameters: unknown[]): unknown => {
      this.reads.push({ ...read, parameters });
      const result: unknown = Reflect.apply(value, owner, parameters);
      return GETTERS.has(name) ? this.on(result, `${path}.${String(name)}()`, depth + 1) : result;
    };
  }
}

/** Copies a list, which a rule may sort, and a frozen object, whose fields no proxy may replace. */
function targetFor(owner: object): object {
  if (Array.isArray(owner)) return owner.slice();
  return Object.isExtensible(owner) ? owner : { ...owner };
}
