/**
 * The connections that a program has taken from its pools. Only the pool can tell a connection that
 * is idle from one that was never given back, so this watches the pools of known packages.
 */
import { types } from 'node:util';
import type { Module, Source } from '../inside/running.ts';
import type { Work } from '../patches/swap.ts';
import { keyOf, ownPlace, type Hooks, type Sites } from './hooks.ts';

/** A call of a pool. `at` is in milliseconds. */
interface PoolCall {
  readonly at: number;
  readonly place: string | null;
}

export interface PoolState {
  /** The connections that are taken, by their keys. */
  readonly taken: ReadonlyMap<string, PoolCall>;
  /** The calls that wait for a connection, the oldest first. */
  readonly waiting: readonly PoolCall[];
  /** Each time that a connection was given back. */
  readonly returns: readonly {
    readonly key: string;
    readonly at: number;
    place(): string | null;
  }[];
}

/** By package: the method that takes a connection, and those that give it back. */
const methods = new Map<string | null, readonly [take: string, ...giveBack: string[]]>([
  ['pg-pool', ['connect', '_release']],
  ['tarn', ['acquire', 'release']],
  ['sequelize-pool', ['acquire', 'release', 'destroy']],
  ['generic-pool', ['acquire', 'release', 'destroy']],
]);

interface Call {
  readonly at: number;
  readonly sites: Sites;
}

class Pool {
  readonly taken = new Map<unknown, Call>();
  readonly waiting = new Set<Call>();
  readonly returns: PoolState['returns'][number][] = [];
}

export class Pools {
  private readonly hooks: Hooks;
  private readonly pools = new Map<unknown, Pool>();
  private readonly prototypes = new Set<object>();

  constructor(hooks: Hooks) {
    this.hooks = hooks;
    hooks.listen('onEvaluate', (source, module) => this.watch(source, module));
  }

  states(): PoolState[] {
    const placed = ({ at, sites }: Call) => ({ at, place: ownPlace(sites) });
    return [...this.pools.values()].map(({ taken, waiting, returns }) => {
      const keyed = [...taken].flatMap(([resource, call]) => {
        const key = keyIn(resource);
        return key === undefined ? [] : [[key, placed(call)] as const];
      });
      return { taken: new Map(keyed), waiting: [...waiting].map(placed), returns };
    });
  }

  private watch(source: Source, { exports }: Module): void {
    const [take, ...giveBack] = methods.get(source.package) ?? [];
    if (take === undefined) return;
    const kind: unknown = Reflect.get(Object(exports), 'Pool') ?? exports;
    const prototype = Reflect.get(Object(kind), 'prototype') as object | undefined;
    if (prototype === undefined || this.prototypes.has(prototype)) return;
    this.prototypes.add(prototype);
    const wrap = (name: string, around: (pool: Pool, given: unknown[], real: Work) => unknown) => {
      const { pools } = this;
      this.hooks.wrap(prototype, name, (real) => {
        return function (...given) {
          const pool = pools.get(this) ?? new Pool();
          pools.set(this, pool);
          return around(pool, given, real.bind(this));
        };
      });
    };
    wrap(take, (pool, given, real) => this.take(pool, given, real));
    for (const name of giveBack) {
      wrap(name, (pool, given, real) => {
        this.giveBack(pool, given[0]);
        return real(...given);
      });
    }
  }

  private take(pool: Pool, given: unknown[], real: Work): unknown {
    const { hooks } = this;
    const call = { at: hooks.now, sites: hooks.sites() };
    const end = (resource?: unknown) => {
      pool.waiting.delete(call);
      if (resource !== undefined) pool.taken.set(resource, { ...call, at: hooks.now });
    };
    pool.waiting.add(call);
    const [callback] = given;
    if (typeof callback === 'function') {
      return real((error: unknown, resource: unknown, ...rest: unknown[]) => {
        end(resource);
        return (callback as Work)(error, resource, ...rest);
      });
    }
    const result = real(...given) as { readonly promise?: unknown };
    // The caller gets the pool's own promise, so that its reactions keep their order.
    const promise = Object(result.promise ?? result) as Partial<Promise<unknown>>;
    if (promise.then === undefined) end();
    else void promise.then(end, () => end());
    return result;
  }

  private giveBack(pool: Pool, resource: unknown): void {
    const key = pool.taken.delete(resource) ? keyIn(resource) : undefined;
    if (key === undefined) return;
    const sites = this.hooks.sites();
    pool.returns.push({ key, at: this.hooks.now, place: () => ownPlace(sites) });
  }
}

/** Drivers keep their socket near the top: `client.connection.stream`. No getter is called. */
function keyIn(resource: unknown): string | undefined {
  let level = [resource];
  for (let depth = 0; depth < 3; depth++) {
    const objects = level.filter(
      (one): one is object =>
        typeof one === 'object' && one !== null && !types.isProxy(one) && !ArrayBuffer.isView(one),
    );
    const key = objects.map(keyOf).find((one) => one !== undefined);
    if (key !== undefined) return key;
    level = objects.flatMap((one) =>
      Object.values(Object.getOwnPropertyDescriptors(one)).map(({ value }): unknown => value),
    );
  }
  return undefined;
}
