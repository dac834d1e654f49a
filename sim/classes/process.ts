/** A process of the simulated Node.js that has no sockets or files, and never ends by itself. */
import { EndlessError, NotSimulatedError } from '../engine/index.ts';
import { newDisk } from '../programs/machine/disk/disk.ts';
import { silentWorld } from '../programs/machine/part.ts';
import { runtime, type Instance } from '../programs/node/index.ts';
import type { ClassCode } from './code.ts';
import { currentFrames, needsProgram, uncaught } from './errors.ts';
import { guardModule } from './io-guard.ts';

/** As for programs, the wall clock starts on 1 January 2026. */
const EPOCH = Date.UTC(2026, 0, 1);
const EMPTY_DISK = newDisk();
const NO_HOSTS = { address: () => null, node: () => null };

export type Exports = Readonly<Record<string, unknown>>;

type Scheduling = Pick<Instance['startOptions'], 'deferWork' | 'mayRunImmediates'>;

const processes = new WeakMap<object, ClassProcess>();

export class ClassProcess {
  readonly instance: Instance;
  /** What has ended it. It is kept here, because a library may catch what is thrown at it. */
  failure: Error | null = null;
  /** The uncaught value behind `failure`, if there is one. */
  thrown: unknown;
  private readonly code: ClassCode;

  constructor(
    code: ClassCode,
    id: string,
    seed: number,
    print: (text: string) => void,
    scheduling: Scheduling = {},
  ) {
    this.code = code;
    const { realm, shared, folders } = code;
    const { place: file } = shared.sources.main;
    this.instance = realm.create(
      {
        id,
        seed,
        shared,
        folders,
        file,
        program() {},
        hosts: NO_HOSTS,
        env: {},
        args: [],
        disk: EMPTY_DISK,
        guardModule: (name, module) => guardModule(name, module, refuse),
        onFatal: (error) => (this.thrown = error),
        ...scheduling,
      },
      { ...silentWorld, print: (_stream, text) => print(text) },
    );
    this.instance.own.globals['fetch'] = () => refuse('fetch');
    processes.set(this.instance, this);
    this.instance.timers.keepNoLists();
    this.instance.own.isStrict = true;
    this.instance.holding.add({ holds: true });
  }

  /**
   * Evaluates the module, within `run`, and gives its exports to `use`. It is not the main file, as
   * in a test. With a top-level await, the result is a promise.
   */
  load(use: (exported: Exports) => unknown): unknown {
    const { realm, shared, waits } = this.code;
    const { main } = shared.sources;
    this.instance.start();
    const loaded = () => use(asExports(realm.inside.load(main, '/app/')));
    return waits ? (realm.inside.evaluate(main, '/app/') as Promise<void>).then(loaded) : loaded();
  }

  /** Calls `act`, and all callbacks and promise reactions that follow at the same time. */
  run(wall: number, steady: number, act: () => void): void {
    const { instance, code } = this;
    code.realm.run(instance, EPOCH + wall, steady, act);
    const { end, own, sockets, servers, excess } = instance;
    if (sockets.size + servers.size > 0) this.failure ??= needsProgram('a socket', '');
    if (own.refusedInUse !== null) this.failure ??= new NotSimulatedError(own.refusedInUse);
    if (excess !== null) {
      this.failure ??= new NotSimulatedError(`${instance.id} prints without end`, 'limit');
    }
    if (end !== null) this.failure ??= uncaught(code, end.error ?? `process.exit(${end.code})`);
    // A full heap is no `failure` of this node, because a replay need not meet it at the same step.
    const fullHeap = code.heap.afterTick(instance.id);
    if (fullHeap !== null) throw new EndlessError(`at ${Math.round(steady)} ms ${fullHeap}`);
  }
}

function asExports(exported: unknown): Exports {
  if (typeof exported !== 'function') return (exported ?? {}) as Exports;
  return Object.assign({ default: exported }, exported as object);
}

/** A shared package calls this for whichever node is running. */
export function refuse(what: string, mayLoad = what.startsWith('fs')): void {
  const { current } = runtime;
  // Packages read their own package.json.
  if (current === null || (mayLoad && current.own.isLoadingPackage)) return;
  const error = needsProgram(what, currentFrames());
  const process = processes.get(current);
  if (process !== undefined) process.failure ??= error;
  throw error;
}
