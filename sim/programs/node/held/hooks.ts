/** Wraps functions for the length of one replay, and reads the callers of a hook. */
import type { Work } from '../patches/swap.ts';
import { acceptChanges } from '../patches/watched.ts';
import { runtime } from '../runtime.ts';
import { callSites, frameOf, isOwn } from '../waits.ts';

export type Sites = readonly NodeJS.CallSite[];

/** An ORM puts many frames between the user's call and its pool. */
const FRAMES = 60;
/** Each stack costs about 50 µs. Later calls have no place. */
const MOST_STACKS = 40_000;

export class Hooks {
  /** The time of the input that is being replayed, in milliseconds. */
  now = 0;
  private stacks = 0;
  private isOver = false;
  private readonly undo: (() => void)[] = [];

  /** The wrapper runs only in a tick of the replay, even if a program keeps a copy of it. */
  wrap(owner: object, name: string, around: (real: Work) => Work): void {
    const real = Reflect.get(owner, name) as Work | undefined;
    if (typeof real !== 'function' || !Object.hasOwn(owner, name)) return;
    const ours = around(real);
    const isOn = () => !this.isOver && runtime.current !== null;
    Reflect.set(owner, name, function (this: unknown, ...given: unknown[]) {
      return (isOn() ? ours : real).apply(this, given);
    });
    this.undo.push(() => Reflect.set(owner, name, real));
  }

  listen<Name extends 'onEvaluate' | 'onFetch' | 'tracer'>(
    name: Name,
    call: (typeof runtime)[Name],
  ): void {
    runtime[name] = call;
    this.undo.push(() => (runtime[name] = null));
  }

  during(replay: () => void): void {
    // The isolation of programs would otherwise take the wrappers for changes that a program made.
    acceptChanges();
    try {
      replay();
    } finally {
      this.isOver = true;
      for (const undo of this.undo.splice(0).reverse()) undo();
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
