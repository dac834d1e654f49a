/**
 * The runs for the kinds of `extra_faults`. Each is a timed run, often after a part of a run of
 * `phases`, with a few of those faults at the moments where they matter.
 */
import { endSearchFaults, run, timed, type FaultAction, type World } from '../../engine/index.ts';
import {
  drawKinds,
  endsProcess,
  entriesOf,
  FAULTY_SHARE,
  isLeaderless,
  limitsOf,
  pick,
  resolveNodes,
  scheduleTimed,
  withinLimits,
  type Draw,
  type ExtraFault,
  type FaultDraft,
  type FaultName,
  type TimedFault,
} from '../../faults/index.ts';
import { latestBroadcast } from '../crash.ts';
import { phasesRunner } from '../phases/index.ts';
import { checkBehindCut, perform } from '../../progress/index.ts';
import { Rng } from '../rng.ts';
import type { Scope } from '../scope.ts';
import { finishRun } from '../search-strategy.ts';
import type { Played, SearchContext, SearchStrategy, Watch } from '../search-strategy.ts';
import { endWithoutFaults } from './crashes.ts';
import { mayHaveBackedOff, owesProgress, withProgressCheck } from './end-run.ts';

const MOST_FAULTS = 3;
/** The lengths of faults, in latencies: from less than a round trip to several timeouts. */
const LENGTHS = [1, 5, 20, 100];
/** Resends are far more frequent than the broadcast that matters, so a new type is preferred. */
const CUT_ONE_IN = { newType: 3, knownType: 48 };
/** Without clients, one event in this many follows a scripted request. */
const REQUEST_ONE_IN = 16;
/** The values of other scripted requests stay below this. */
const FIRST_VALUE = 1000;
/** A wait ends after this many horizons of events, whatever it waits for. */
const HORIZONS_PER_WAIT = 3;

export const extraFaults: SearchStrategy = {
  name: 'extra-faults',
  source: 'the kinds of `extra_faults`, aimed at writes and broadcasts (Schism)',
  begin(context) {
    const { config, protocol, faultsPending } = context.copy(0, timed);
    const mayReorder = context.scope.faults === undefined && protocol.assumesSynchrony !== true;
    // A timeline and final reads have their own times, which an untimed run would pass.
    const hasOwnTimes = faultsPending > 1 || config.clients?.workload.finalReads !== undefined;
    const playPhases = mayReorder && !hasOwnTimes ? phasesRunner(context) : null;
    return {
      run(number, watch) {
        const rng = new Rng(context.seedOf(number) + 4);
        if (playPhases === null || rng.below(2) === 0) {
          const worldSeed = context.timedSeedOf(number);
          const world = context.make(worldSeed, timed);
          watch?.(world);
          return { ...new Run(context, world, rng).play(number, watch), worldSeed };
        }
        const prefix = playPhases(number, 1 + rng.below(context.scope.horizon), watch);
        const world = prefix.world.fork(timed);
        watch?.(world);
        perform(world, { kind: 'heal', what: 'partitions' });
        const down = world.nodes.filter(({ status }) => status === 'down').map(({ id }) => id);
        if (down.length > 0) perform(world, { kind: 'restart', nodes: down });
        return new Run(context, world, rng).play(number, watch);
      },
    };
  },
};

/** The kinds that this strategy injects. Those of a fault model join the test's own model. */
export function ownKindsIn({ extraFaults: kinds = [], faults }: Partial<Scope>): ExtraFault[] {
  return kinds.filter((kind) => !faults || kind === 'cut-broadcast' || kind === 'lasting-cut');
}

class Run {
  private readonly context: SearchContext;
  private readonly world: World;
  private readonly rng: Rng;
  private readonly draw: Draw;
  /** The faults so far, with their times since the start of the run. */
  private readonly entries: TimedFault[] = [];
  /** The time at which the last fault ends. */
  private endUs = 0;
  private requests = 0;
  /** The types of the broadcasts that could have been cut so far. */
  private readonly cutTypes = new Set<string>();

  constructor(context: SearchContext, world: World, rng: Rng) {
    this.context = context;
    this.world = world;
    this.rng = rng;
    this.draw = (bound) => rng.below(bound);
  }

  play(number: number, watch?: Watch): Played {
    const { context, world, draw } = this;
    const { scope } = context;
    const kinds = drawKinds(ownKindsIn(scope), draw);
    const injected = kinds.filter((kind) => kind !== 'lasting-cut');
    for (let left = injected.length > 0 ? 1 + draw(MOST_FAULTS) : 0; left > 0; left--) {
      const kind = pick(draw, injected);
      if (kind === 'cut-broadcast') this.cutBroadcast();
      else this.inject(kind);
    }
    this.passUntil(() => world.nextTime() > this.endUs, Infinity);
    const ended = (): Played => finishRun(context, number, world, world.counters.events);
    const mayCheck = world.violation === null && !mayHaveBackedOff(context, world);
    const mayCut = mayCheck && kinds.includes('lasting-cut') && world.faultsPending === 1;
    if (mayCut && checkBehindCut(world, scope, this.rng)) return ended();
    if (scope.faults !== undefined) this.runToEnd();
    else if (world.protocol.assumesSynchrony === true) endWithoutFaults(world, scope);
    else return this.recover(number, watch);
    return ended();
  }

  private cutBroadcast(): void {
    const { world, draw } = this;
    const { faults, crashes, horizon } = this.context.scope;
    if (crashes === 0) return;
    // The reaction to one crash has the rarest messages, so the next crash often follows at once.
    if (draw(this.cutTypes.size === 0 ? 2 : 4) === 0) {
      this.pass(draw(horizon));
      this.cutTypes.clear();
    }
    const known = this.cutTypes;
    let sentBefore = 0;
    const isCut = (): boolean => {
      const sends = world.counters.sent - sentBefore;
      sentBefore = world.counters.sent;
      const broadcast = sends > 1 ? latestBroadcast(world) : null;
      if (broadcast === null) return false;
      const node = world.nodeIds[broadcast.node] as string;
      if (faults?.crash?.includes(node) === false) return false;
      const isKnown = broadcast.types.every((type) => known.has(type));
      const oneIn = isKnown ? CUT_ONE_IN.knownType : CUT_ONE_IN.newType;
      for (const type of broadcast.types) known.add(type);
      if (draw(oneIn) > 0) return false;
      const fault = { kind: 'cut-broadcast', node, sent: 1 + draw(broadcast.sends - 1) };
      // A model's nodes always return. Otherwise the end of the run decides about this one.
      perform(world, faults === undefined && draw(2) === 0 ? fault : this.lasting(fault));
      return true;
    };
    this.passUntil(isCut);
  }

  private inject(kind: FaultName): void {
    const { world, draw } = this;
    const { nodeIds } = world;
    const writer = (): number => world.nodes.findIndex(({ disk }) => disk.writes.length > 0);
    this.pass(draw(this.context.scope.horizon));
    const aimsAtWrite = endsProcess(kind) && world.config.disk.syncUs > 0;
    if (aimsAtWrite) this.passUntil(() => writer() >= 0);
    const [leader] = draw(2) === 0 ? resolveNodes(world, ['{leader}']) : [];
    const victim = aimsAtWrite && writer() >= 0 ? writer() : (leader ?? draw(nodeIds.length));
    const who = victim + nodeIds.length * draw(0x1_0000);
    const nowUs = world.now - world.readyAt;
    const forUs = this.lengthUs();
    const drafts: FaultDraft[] = [{ kind, who, atUs: 0, forUs }];
    // Only a restart shows that a write has failed, or that a stored time lies in the future.
    if (!endsProcess(kind) && this.context.scope.crashes > 0 && draw(2) === 0)
      drafts.push({ kind: 'crash', who, atUs: 1 + draw(forUs), forUs: this.lengthUs() });
    const entries = drafts
      .flatMap((draft) => entriesOf(draft, nodeIds, nodeIds))
      .map((entry) => ({ ...entry, atUs: nowUs + entry.atUs }));
    const limits = limitsOf(world.config, world.clients.length > 0);
    if (world.violation !== null) return;
    for (const entry of withinLimits(entries, limits, this.entries)) {
      this.entries.push(entry);
      scheduleTimed(world, entry);
      this.endUs = Math.max(this.endUs, world.readyAt + entry.atUs + (entry.forUs ?? 0));
    }
  }

  private lengthUs(): number {
    const latencyUs = Math.max(1000, this.world.config.network.latencyUs);
    return latencyUs + this.draw(pick(this.draw, LENGTHS) * latencyUs);
  }

  private lasting(fault: FaultAction): FaultAction {
    const forUs = this.lengthUs();
    this.endUs = Math.max(this.endUs, this.world.now + forUs);
    return { ...fault, forUs };
  }

  private pass(events: number): void {
    const last = this.world.counters.events + events;
    this.passUntil(() => this.world.counters.events >= last);
  }

  /** `isDone` is asked before each event. Under a fault model, the time for faults has an end. */
  private passUntil(isDone: () => boolean, horizons = HORIZONS_PER_WAIT): void {
    const { world } = this;
    const { horizon, faults, timed: length } = this.context.scope;
    const finalUs = world.config.clients?.workload.finalReads?.fromUs;
    const isBounded = horizons < Infinity && (faults !== undefined || finalUs !== undefined);
    const lastUs = isBounded
      ? FAULTY_SHARE * (finalUs ?? length?.durationUs ?? Infinity)
      : Infinity;
    for (let left = horizons * horizon; left > 0 && world.violation === null; left--) {
      if (isDone()) return;
      if (this.draw(REQUEST_ONE_IN) === 0) this.request();
      if (world.violation !== null || world.nextTime() >= lastUs) return;
      run(world, { untilUs: Infinity, maxEvents: 1 });
    }
  }

  /** Without clients, a protocol may have nothing to write or to announce. */
  private request(): void {
    const { world, draw } = this;
    const { operations, requests } = this.context.scope;
    if (this.requests >= operations) return;
    const takesPuts = world.protocol.takesPuts ?? !isLeaderless(world);
    const put = { type: 'put', key: 'x', value: FIRST_VALUE + this.requests };
    const commands = world.clients.length === 0 && takesPuts ? [put, ...requests] : requests;
    const [node] = isLeaderless(world)
      ? [draw(world.nodes.length)]
      : resolveNodes(world, ['{leader}']);
    if (commands.length === 0 || node === undefined) return;
    this.requests++;
    perform(world, { kind: 'request', node: world.nodeIds[node], command: pick(draw, commands) });
  }

  /** A test with a fault model checks progress in the rest of its duration. */
  private runToEnd(): void {
    const { world } = this;
    const { durationUs = 0, maxEvents = 0 } = this.context.scope.timed ?? {};
    endSearchFaults(world);
    if (world.violation === null) run(world, { untilUs: durationUs, maxEvents });
  }

  private recover(number: number, watch?: Watch): Played {
    const { context, world } = this;
    this.pass(this.draw(context.scope.horizon));
    const { events } = world.counters;
    const isChecked = owesProgress(context) && !mayHaveBackedOff(context, world);
    return isChecked
      ? withProgressCheck(context, number, world, events, watch)
      : finishRun(context, number, world, events);
  }
}
