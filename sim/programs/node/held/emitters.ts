/** Where each emitter was made, and the `error` event that had no listener. */
import { EventEmitter } from 'node:events';
import type { Running } from '../inside/running.ts';
import { running } from '../runtime.ts';
import { firstSource, frameOf, isOwn } from '../waits.ts';
import { ownPlace, type Hooks, type Sites } from './hooks.ts';

export interface UnhandledError {
  /** The emitter's class. */
  readonly emitter: string;
  /** The message of the error that `emit` threw. */
  readonly message: string;
  /** The line in a package that made the emitter, if one did: `pg-pool/index.js:240`. */
  readonly library: string | null;
  /** The line of the user's code that made it, or that called that package. */
  readonly place: string | null;
}

export class Emitters {
  /** Called before the listeners of each event. */
  onEvent: (emitter: EventEmitter, event: unknown, value: unknown) => void = () => {};
  private readonly origins = new WeakMap<object, Sites>();
  /** By error that `emit` has thrown: the emitter that had no listener for it. */
  private readonly throwers = new WeakMap<object, EventEmitter>();
  /** The emitter without a listener whose `emit` is running. A survived error never leaves it. */
  private emitting: EventEmitter | undefined;
  private last: { emitter: EventEmitter; message: string; process: Running } | null = null;

  constructor(hooks: Hooks) {
    const { origins } = this;
    hooks.wrap(EventEmitter, 'init', (real) => {
      return function (...given) {
        if (!origins.has(this as object)) origins.set(this as object, hooks.sites());
        return real.apply(this, given);
      };
    });
    const emit = (emitter: EventEmitter, [event, value]: unknown[], call: () => unknown) => {
      this.onEvent(emitter, event, value);
      if (event !== 'error' || EventEmitter.prototype.listenerCount.call(emitter, event) > 0) {
        return call();
      }
      this.emitting = emitter;
      try {
        return call();
      } catch (error) {
        this.last = { emitter, message: (error as Error).message, process: running() };
        this.throwers.set(Object(error) as object, emitter);
        throw error;
      } finally {
        this.emitting = undefined;
      }
    };
    hooks.wrap(EventEmitter.prototype, 'emit', (real) => {
      return function (...given) {
        return emit(this as EventEmitter, given, () => real.apply(this, given));
      };
    });
  }

  /** An error that the process survives was caught. */
  endTick(): void {
    if (this.last?.process.end === null) this.last = null;
  }

  placeOf(emitter: object): string | null {
    return ownPlace(this.origins.get(emitter) ?? []);
  }

  get unhandled(): UnhandledError | null {
    if (this.last === null) return null;
    const { emitter, message } = this.last;
    const { name, sites, library } = this.originOf(emitter);
    return { emitter: name, message, library, place: ownPlace(sites) };
  }

  /**
   * Names the emitter that has thrown this error, in words that stay when lines move:
   * `Socket made in open at const socket = connect(7000)`, or `Client made by pg-pool`.
   */
  nameThrower(error: unknown): string | null {
    const emitter = this.emitting ?? this.throwers.get(error as object);
    if (emitter === undefined) return null;
    const { name, sites, library } = this.originOf(emitter);
    const index = sites.findIndex((site) => isOwn(frameOf(site)));
    const own = sites[index];
    // An object such as a pool makes emitters for whichever call happens to need one.
    const isOnDemand = own?.isAsync() !== false || sites.slice(0, index).some(isMethodOfPackage);
    const [maker] = /^(?:@[^/]+\/)?[^/]+/.exec(library ?? '') ?? [];
    if (maker !== undefined && isOnDemand) return `${name} made by ${maker}`;
    if (own === undefined) return name;
    return `${name} made in ${scopeOf(own)} at ${firstSource([own]) ?? ownPlace(sites)}`;
  }

  private originOf(emitter: object): { name: string; sites: Sites; library: string | null } {
    const classes = classesOf(emitter);
    const sites = (this.origins.get(emitter) ?? []).filter(
      (site) => !classes.includes(site.getFunctionName() ?? ''),
    );
    const maker = sites.map(frameOf).find((frame) => frame !== null)?.place ?? '';
    const library = /.*node_modules\/(.+)/.exec(maker)?.[1] ?? null;
    return { name: classes[0] ?? 'EventEmitter', sites, library };
  }
}

function isMethodOfPackage(site: NodeJS.CallSite): boolean {
  if (frameOf(site) === null || site.isToplevel() || site.isConstructor()) return false;
  return !['Object', 'Module'].includes(site.getTypeName() ?? 'Object');
}

/** The name of the site's function, or else of its file. */
export function scopeOf(site: NodeJS.CallSite): string {
  const name = site.getFunctionName() ?? '';
  return /^[\w$#]+$/.test(name)
    ? name
    : (frameOf(site)?.place ?? '').replaceAll(/^.*\/|:\d+$/g, '');
}

/** The names of an object's class and of its base classes. */
function classesOf(object: object): string[] {
  const names: string[] = [];
  for (let one = Reflect.getPrototypeOf(object); one !== null; one = Reflect.getPrototypeOf(one)) {
    const name = (one.constructor as { readonly name?: unknown } | undefined)?.name;
    if (typeof name === 'string' && name !== '') names.push(name);
  }
  return names;
}
