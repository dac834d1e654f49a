/**
 * One incarnation of a program, represented by the list of its inputs. The running instance is only
 * a cache. It cannot be cloned, so a fork starts a new instance and replays the recorded inputs.
 */
import type { Readable } from 'node:stream';
import { isDeepStrictEqual } from 'node:util';
import {
  EndlessError,
  type OpenStream,
  type Plain,
  latestBug,
  throwBugSince,
} from '../../engine/index.ts';
import { FailedRequests, hasCause, Outputs, RecordedProcess, wayTo } from '../machine/index.ts';
import type { Disk, Divergence, Input, Moment, Process, Tick } from '../machine/index.ts';
import type { PendingTimer } from '../machine/index.ts';
import type { TickCache } from './history.ts';
import { placeOfLoop } from './endless.ts';
import { watchFileCalls } from './file-calls.ts';
import type { Instance } from './inside/instance.ts';
import { excessText } from './inside/limits.ts';
import { listens } from '../machine/net/ports.ts';
import type { StartOptions } from './inside/running.ts';
import { isolated } from './patches/isolation.ts';
import { beginTick, endTick } from './allocation.ts';
import { silentWorld, type Realm } from './realm.ts';
import { reviewRequests } from './requests.ts';
import { runtime } from './runtime.ts';

/** The wall clocks of programs start on 1 January 2026. */
const EPOCH = Date.UTC(2026, 0, 1);

/** What all forks of an incarnation share. */
interface Origin {
  readonly realm: Realm;
  readonly cache: TickCache;
  readonly options: StartOptions;
}

/** By tick. Otherwise each break in a repeated run would replay the programs to list them. */
const knownStreams = new WeakMap<Outputs, readonly OpenStream[]>();

/** Only stories read the order of calls, so it cannot make a run differ. */
function haveSameEffects(first: Outputs, second: Outputs): boolean {
  const effectsOf = (outputs: Outputs): unknown =>
    Object.fromEntries(Object.entries(outputs).filter(([name]) => name !== 'order'));
  return isDeepStrictEqual(effectsOf(first), effectsOf(second));
}

export class Incarnation extends RecordedProcess<Origin, Tick> implements Process {
  static begin(realm: Realm, cache: TickCache, options: StartOptions): Incarnation {
    const { startOptions, entry } = cache.begin(options);
    return new Incarnation({ realm, cache, options: startOptions }, entry);
  }
  fork(): Incarnation {
    const copy = new Incarnation(this.origin, this.last);
    this.copyConnectionsTo(copy);
    return copy;
  }
  hash(lane: number): number {
    return this.hashInputs(lane, this.origin.options.seed, 7);
  }
  toPlain(): Plain {
    return { inputs: this.version };
  }

  take(input: Input, moment: Moment): Outputs {
    const found = this.last.next.find(({ data }) => hasCause(data, input, moment));
    if (found !== undefined && !runtime.isInspected) {
      if (found.data.outputs.endless !== null) throw new EndlessError(found.data.outputs.endless);
      return this.advanceTo(found);
    }
    const { cache } = this.origin;
    const it = this.currentInstance();
    cache.explainTimeout = () => this.explainLoop(input, moment);
    const outputs = tryTick(this.origin, it, input, moment);
    cache.explainTimeout = null;
    if (outputs === null) {
      // The program read a stack that was not captured. Repeat the tick with stacks.
      cache.stackReaders.add(this.origin.options.program);
      it.dispose();
      return this.take(input, moment);
    }
    this.advanceTo(cache.add(this.last, { input, moment, outputs }));
    cache.park(it, this.last);
    return outputs;
  }

  undo(): void {
    this.last = this.last.before ?? this.last;
  }

  emittersOfUncaught(): readonly (string | null)[] {
    return this.sourcesOfUncaught('event');
  }

  awaitersOfUncaught(): readonly (string | null)[] {
    return this.sourcesOfUncaught('rejection');
  }

  private sourcesOfUncaught(kind: 'event' | 'rejection'): readonly (string | null)[] {
    const { realm, cache, options } = this.origin;
    return cache.uncaught[kind].namesAt(options.id, this.last, {
      create: () => realm.create(options, silentWorld),
      run: (it, { input, moment }) => void runTick(this.origin, it, input, moment),
    });
  }

  written(): Disk {
    const { disk } = this.origin.options;
    // Avoid `withInstance` if possible, because it may have to replay the program.
    const isUnchanged = (this.lastTick.diskDigest ?? disk.digest) === disk.digest;
    return isUnchanged ? disk : this.withInstance((it) => ({ ...it.disk }));
  }

  servers(): ReadonlyMap<string, unknown> {
    return this.withInstance(({ servers }) => servers);
  }

  streams(): OpenStream[] {
    const streams = knownStreams.get(this.lastTick) ?? this.listStreams();
    knownStreams.set(this.lastTick, streams);
    return [...streams];
  }
  private listStreams(): OpenStream[] {
    // Loopback connections are not on the simulated network.
    return this.withInstance(({ id, sockets }) =>
      [...sockets.values()]
        .filter(({ link }) => link.peer !== id)
        .map(({ link }) => link.toStream()),
    );
  }

  findDivergence(): Divergence | null {
    const it = this.create();
    try {
      return isolated(() => {
        for (const { data: entry } of wayTo(this.last).missed) {
          const outputs = runTick(this.origin, it, entry.input, entry.moment);
          if (!haveSameEffects(outputs, entry.outputs)) return { entry, outputs };
        }
        return null;
      });
    } finally {
      it.dispose();
    }
  }

  get shared(): StartOptions['shared'] {
    return this.origin.options.shared;
  }
  get diskAtStart(): Disk {
    return this.origin.options.disk;
  }

  /** Runs a new instance through all inputs again; the run itself is not affected. */
  replay(
    beforeInput: (moment: Moment) => void,
    atEnd?: (timers: readonly PendingTimer[]) => void,
  ): void {
    const it = this.origin.realm.create(this.origin.options, silentWorld);
    try {
      isolated(() => {
        for (const { data } of wayTo(this.last).missed) {
          beforeInput(data.moment);
          runTick(this.origin, it, data.input, data.moment);
        }
        atEnd?.(pendingTimers(this.origin.realm, it));
      });
    } finally {
      it.dispose();
    }
  }

  /** Locates the infinite loop of a tick, and caches the message. */
  private explainLoop(input: Input, moment: Moment): string {
    const { cache, options, realm } = this.origin;
    let place: string | null = null;
    // Retry, because the profiler misses code that V8 optimized inside a loop before profiling
    // began.
    for (let tries = 0; place === null && tries < 3; tries++) {
      const it = realm.create(options, silentWorld);
      this.repeat(it);
      place = placeOfLoop(() => runTick(this.origin, it, input, moment), tries > 0);
    }
    const outputs = new Outputs(cache.nameOf);
    const where = place === null ? '' : `${place}: `;
    outputs.endless =
      `${where}${options.id} does not return to its event loop at ` +
      `${Math.round(moment.steady)} ms: is there an infinite loop?`;
    cache.add(this.last, { input, moment, outputs });
    return outputs.endless;
  }

  private repeat(it: Instance, steps = wayTo(this.last).missed): void {
    for (const { data } of steps) runTick(this.origin, it, data.input, data.moment);
  }

  private withInstance<Result>(read: (it: Instance) => Result): Result {
    const it = this.currentInstance();
    this.origin.cache.park(it, this.last);
    return read(it);
  }

  /** Capturing a stack for each error is expensive, and most programs never read one. */
  private get needsStacks(): boolean {
    const { cache, options } = this.origin;
    return (
      runtime.isInspected || options.isStandIn === true || cache.stackReaders.has(options.program)
    );
  }
  private create(): Instance {
    const it = this.origin.realm.create(this.origin.options, silentWorld);
    if (!this.needsStacks) it.stacks = 'skipped';
    return it;
  }

  /** The instance at the last entry. Replays the inputs since the nearest parked instance. */
  private currentInstance(): Instance {
    const { cache } = this.origin;
    const { from, missed } = wayTo(this.last, (step) => cache.parked.has(step));
    const it = cache.unpark(from) ?? this.create();
    if (it.stacks === 'skipped' && this.needsStacks) {
      it.dispose();
      return this.currentInstance();
    }
    if (missed.length > 0) isolated(() => this.repeat(it, missed));
    return it;
  }
}

/** Returns null if the program read a stack that was not captured, which voids the tick. */
function tryTick(origin: Origin, it: Instance, input: Input, moment: Moment): Outputs | null {
  const mark = latestBug();
  try {
    const outputs = runTick(origin, it, input, moment);
    return it.stacks === 'missed' ? null : outputs;
  } catch (error) {
    if (it.stacks === 'missed') return null;
    throw error;
  } finally {
    // The program may have caught it. No later run must find this tick in the cache.
    throwBugSince(mark);
  }
}

function runTick({ realm, cache }: Origin, it: Instance, input: Input, moment: Moment): Outputs {
  const outputs = new Outputs(cache.nameOf);
  if (input.kind === 'part' && input.errors !== undefined)
    outputs.failedRequests = new FailedRequests(input.errors, input.from);
  it.world = outputs;
  it.diskError = moment.diskError;
  it.dns = moment.dns;
  it.drift = moment.drift ?? 0;
  it.isStorageSlow = moment.isStorageSlow === true;
  it.slowSyncs = moment.slowSyncs;
  it.survives = moment.survives ?? 0;
  // A simulated service is not under test.
  const endFileCalls = it.startOptions.isStandIn ? null : watchFileCalls(it, moment, outputs);
  beginTick();
  if (input.kind === 'wake') it.woke();
  else realm.run(it, EPOCH + moment.wall, moment.steady, () => deliver(realm, it, input));
  // Whatever the order of events, Node handles at most one read before an overdue timer.
  if (input.kind === 'wake' || it.timers.next < moment.steady - 1) fireTimers(realm, it, moment);
  const { afterInput } = it.own;
  if (afterInput !== undefined)
    realm.run(it, EPOCH + moment.wall, moment.steady, () => afterInput(input.kind === 'wake'));
  endTick();
  while (runtime.afterTick.length > 0) runtime.afterTick.pop()?.();
  it.plan();
  outputs.diskDigest = it.disk.digest;
  if (it.startOptions.readyPort !== undefined)
    outputs.isListening = listens(it.servers, it.startOptions.readyPort);
  outputs.hasServer = it.servers.size > 0;
  outputs.requests = reviewRequests(it);
  outputs.openFetches = it.own.openFetches;
  outputs.calls = it.own.calls;
  outputs.removable = it.own.removable;
  endFileCalls?.();
  it.world = silentWorld;
  outputs.refused = it.own.refusedInUse;
  outputs.ignoredHook = it.own.ignoredHook;
  const excess = it.excess === null ? cache.heap.afterTick(it.id) : excessText(it.id, it.excess);
  if (excess === null) return outputs;
  it.dispose();
  const code = it.excess === 'answers' ? 'storm' : 'limit';
  throw new EndlessError(`at ${Math.round(moment.steady)} ms ${excess}`, code);
}

function deliver({ inside }: Realm, it: Instance, input: Input): void {
  if (input.kind === 'part') inside.receive(input.from, input.part);
  else if (input.kind === 'datagram') inside.receiveDatagram(input.from, input.datagram);
  else if (input.kind === 'stdin') (it.own.process['stdin'] as Readable).push(input.text);
  else if (input.kind === 'signal') it.signal(input.name);
  else if (input.kind === 'health') inside.pollHealth(input.url);
  else if (input.kind === 'ask') inside.ask(input.name, input.given);
  else if (input.kind === 'synced') it.syncs.complete();
  else if (input.kind === 'start') {
    it.connections = input.connections ?? 0;
    it.start();
  } else it.hangUp({ code: 137 });
}

/** The timers that are set, the earliest first. */
function pendingTimers(realm: Realm, it: Instance): PendingTimer[] {
  return it.timers.all
    .toSorted((a, b) => a.at - b.at)
    .map((timer) => ({
      setAt: timer.at - timer.ms,
      ms: timer.ms,
      fire(): void {
        // An earlier one may have cleared it.
        if (timer.index < 0) return;
        it.timers.remove(timer);
        // A timeout that throws must not end the process before the later timers.
        it.survives = Infinity;
        realm.run(it, it.wall + timer.at - it.steady, timer.at, () => it.fire(timer));
      },
    }));
}

/** Fires all due timers in order, each followed by its microtasks. */
function fireTimers(realm: Realm, it: Instance, { wall, steady }: Moment): void {
  // The engine counts in microseconds, and rounds.
  const now = steady + 0.002;
  const isLate = it.timers.next < steady - 1;
  if (isLate) {
    for (const timer of it.timers.takeLate(now))
      realm.run(it, EPOCH + wall, steady, () => it.fire(timer));
  }
  for (let timer = it.timers.take(now); timer !== null; timer = it.timers.take(now)) {
    const due = timer;
    realm.run(it, EPOCH + wall, steady, () => it.fire(due));
  }
}
