/** Wraps functions for the length of a replay, and reads the callers of a hook. */
import { checkChanges } from '../patches/isolation.ts';
import type { Work } from '../patches/swap.ts';
import { acceptChanges } from '../patches/watched.ts';
import { runtime } from '../runtime.ts';
import { callSites, frameOf, isOwn } from '../waits.ts';

export type Sites = readonly NodeJS.CallSite[];

/** An ORM puts many frames between the user's call and its pool. */
const FRAMES = 60;
/** Each stack costs about 50 µs. Later calls have no place. */
const MOST_STACKS = 40_000;

interface Swap {
  readonly owner: object;
  readonly name: string;
  readonly real: unknown;
  readonly hook: unknown;
}

export class Hooks {
  /** The time of the input that is being replayed, in milliseconds. */
  now = 0;
  private stacks = 0;
  private isOn = false;
  private readonly swaps: Swap[] = [];

  /** The wrapper runs only in a tick of the replay, even if a program keeps a copy of it. */
  wrap(owner: object, name: string, around: (real: Work) => Work): void {
    const real = Reflect.get(owner, name) as Work | undefined;
    if (typeof real !== 'function' || !Object.hasOwn(owner, name)) return;
    const ours = around(real);
    const isOn = () => this.isOn && runtime.current !== null;
    function hook(this: unknown, ...given: unknown[]): unknown {
      return (isOn() ? ours : (real as Work)).apply(this, given);
    }
    this.add({ owner, name, real, hook });
  }

  listen<Name extends 'onEvaluate' | 'onFetch' | 'onUncaught' | 'onUnhandled' | 'tracer'>(
    name: Name,
    hook: (typeof runtime)[Name],
  ): void {
    this.add({ owner: runtime, name, real: null, hook });
  }

  private add(swap: Swap): void {
    this.swaps.push(swap);
    if (this.isOn) Reflect.set(swap.owner, swap.name, swap.hook);
  }

  /** The hooks are in place only during this call. A replay may go on in a further one. */
  during(replay: () => void): void {
    checkChanges();
    for (const { owner, name, hook } of this.swaps) Reflect.set(owner, name, hook);
    this.isOn = true;
    // The isolation of programs would otherwise take the wrappers for changes that a program made.
    acceptChanges();
    try {
      replay();
    } finally {
      checkChanges();
      this.isOn = false;
      for (const { owner, name, real } of this.swaps.toReversed()) Reflect.set(owner, name, real);
      acceptChanges();
    }
  }

  sites(): Sites {
    return ++this.stacks > MOST_STACKS ? [] : callSites(callSites, FRAMES);
  }
}

/** The innermost line of the user's code: `api.ts:12`. */
export const ownPlace = (sites: Sites): string | null =>
  sites.map(frameOf).find(isOwn)?.place ?? null;

/** The connection key of a simulated socket. */
export function keyOf(socket: unknown): string | undefined {
  const link: unknown = Object.getOwnPropertyDescriptor(Object(socket), 'link')?.value;
  return (link as { readonly key?: string } | undefined)?.key;
}
