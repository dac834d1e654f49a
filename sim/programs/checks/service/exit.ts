/** Replays a process to find the line of the user's code that caused its exit. */
import { EventEmitter } from 'node:events';
import { type Process, runtime, callSites, frameOf, isOwn } from '../../../node/index.ts';

export interface Exit {
  /** What emitted an "error" event without a listener: `pool`, `client`, or a class name. */
  readonly emitter: string | null;
  /** Where the user's code created that emitter, or else called `process.exit`. */
  readonly place: string | null;
}

const FRAMES = 30;

type Method = (this: EventEmitter, ...given: unknown[]) => unknown;

export function findExit(life: Process): Exit {
  const statics = EventEmitter as unknown as { init: Method };
  const prototype = EventEmitter.prototype as unknown as { emit: Method };
  const [{ init }, { emit }] = [statics, prototype];
  const created = new WeakMap<object, NodeJS.CallSite[]>();
  let unheard: EventEmitter | undefined;
  let exited: NodeJS.CallSite[] | undefined;
  // Node's constructor calls `init`, also for the classes that packages have already extended.
  statics.init = function record(...given) {
    created.set(this, callSites(record, FRAMES));
    return init.apply(this, given);
  };
  prototype.emit = function (...given) {
    if (given[0] === 'error' && this.listenerCount('error') === 0) unheard = this;
    return emit.apply(this, given);
  };
  runtime.onExit = function record() {
    exited ??= callSites(record, FRAMES);
  };
  try {
    life.replay?.(() => (unheard = undefined));
  } finally {
    statics.init = init;
    prototype.emit = emit;
    runtime.onExit = null;
  }
  const emitter = exited === undefined ? unheard : undefined;
  const sites = emitter === undefined ? exited : created.get(emitter);
  const place = sites?.map(frameOf).find(isOwn)?.place ?? null;
  return { emitter: emitter === undefined ? null : nameOf(emitter), place };
}

function nameOf({ constructor: { name } }: object): string {
  // The clients of node-redis have generated classes.
  if (/^(?:Class|Commander|Redis|)$/.test(name)) return 'client';
  return /pool|client|socket|request|server|stream/i.exec(name)?.[0].toLowerCase() ?? name;
}
