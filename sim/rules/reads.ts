/** Finds out what a rule reads, by calling it with proxies. */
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
  const spy = new Spy(mostReads);
  const nodes = Array.isArray(argument) ? spy.on(argument, 'nodes', 1) : spy.on(argument, '', 0);
  try {
    const result = rule(nodes as never, spy.on(time, 'time', NODE_DEPTH + 1) as RuleTime);
    if (result instanceof Promise) result.catch(() => {});
  } catch {
    // The run itself reports a rule that throws.
  }
  return spy.reads;
}

class Spy {
  readonly reads: Read[] = [];
  /** A rule may compare nodes by their identity. */
  private readonly proxies = new Map<object, object>();
  private readonly mostReads: number;

  constructor(mostReads: number) {
    this.mostReads = mostReads;
  }

  on(owner: unknown, path: string, depth: number): unknown {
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
    const { owner, path, depth, name, value } = read;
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
