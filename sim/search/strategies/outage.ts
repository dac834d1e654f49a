/**
 * A calm run, and then one outage of everything: a power cut of all nodes, or ten minutes without a
 * network. Other strategies keep a quorum, and end long before a session does.
 */
import { ChoiceClass, Choices, leftOf, overdueBefore, run } from '../../engine/index.ts';
import { EventKind, valueOf } from '../../engine/index.ts';
import type { Enabled, FaultAction, Strategy, World } from '../../engine/index.ts';
import {
  availableNodes,
  checkProgress,
  defaultLiveness,
  drawCore,
  hasLog,
  loseMessages,
} from '../../progress/index.ts';
import { recorderOf } from '../../history/index.ts';
import { ScopedBounds } from '../bounds.ts';
import { slowDisks } from '../conditions.ts';
import { observationOf } from '../observation.ts';
import { Rng } from '../rng.ts';
import { finishRun, forever } from '../search-strategy.ts';
import type { Played, SearchContext, SearchStrategy, Watch } from '../search-strategy.ts';
import { mayHaveBackedOff, owesProgress, withProgressCheck } from './end-run.ts';

/** Twice as long as the built-in protocols keep a client's session. */
export const LONG_OUTAGE_US = 600_000_000;

/** One event in this many is a scripted request, while the scope allows any. */
const REQUEST_ONE_IN = 16;
const BRIEF_CUT_ONE_IN = 4;
/** The clients need operations before and after the outage. */
const OPERATIONS_FACTOR = 3;
const DRAIN_HORIZONS = 8;

export const outage: SearchStrategy = {
  name: 'outage',
  source: 'a power cut of all nodes, or ten minutes without a network (Schism)',
  begin(context) {
    const { scope } = context;
    const operations = OPERATIONS_FACTOR * scope.operations;
    const choices = new Choices(new ScopedBounds({ ...scope, operations }));
    return { run: (number, watch) => new Outage(context, choices, number, watch).play() };
  },
};

/** One run. As a strategy, it lets each event happen when it is due. */
class Outage implements Strategy {
  readonly name = 'outage';
  readonly order = 'untimed';
  readonly draw = valueOf;
  private readonly context: SearchContext;
  private readonly choices: Choices;
  private readonly number: number;
  private readonly watch: Watch | undefined;
  private readonly rng: Rng;
  private readonly world: World;
  private readonly firstEvent: number;
  /** No operation begins, and the run pauses once all have ended. */
  private isDraining = false;

  constructor(context: SearchContext, choices: Choices, number: number, watch?: Watch) {
    this.context = context;
    this.choices = choices;
    this.number = number;
    this.watch = watch;
    this.rng = new Rng(context.seedOf(number));
    this.world = context.copy(number, this);
    this.firstEvent = this.world.eventIndex;
    watch?.(this.world);
  }

  play(): Played {
    const { scope } = this.context;
    slowDisks(this.world, this.rng, scope);
    this.goOn(1 + this.rng.below(4 * scope.horizon));
    const mayCutPower = this.mayCutPower();
    const mayCutNetwork =
      scope.partitions > 0 && scope.hasFewLosses !== true && scope.isLengthStated !== true;
    if (mayCutNetwork && (!mayCutPower || this.rng.below(2) === 0)) return this.cutNetwork();
    return mayCutPower ? this.cutPower() : this.finish();
  }

  begin(): void {}

  choose(enabled: Enabled): number {
    const { isDraining } = this;
    if (isDraining && !hasOpenOperation(this.world)) return -1;
    const requests: number[] = [];
    let first = -1;
    let earliest = Infinity;
    for (let i = 0; i < (enabled.ends[ChoiceClass.timer] as number); i++) {
      const event = enabled.at(i);
      if (event === null) {
        if (!isDraining) requests.push(i);
      } else if (event.at < earliest && !(isDraining && event.kind === EventKind.invoke)) {
        first = i;
        earliest = event.at;
      }
    }
    const isRequestDue = first < 0 || this.rng.below(REQUEST_ONE_IN) === 0;
    return (isRequestDue ? requests[this.rng.below(requests.length)] : undefined) ?? first;
  }

  private mayCutPower(): boolean {
    const { world } = this;
    const left = Math.min(leftOf(world, 'crashes'), leftOf(world, 'restarts'));
    return this.context.scope.crashes > 0 && left >= world.nodes.length;
  }

  /** If the nodes agreed on a quorum before, that quorum alone must recover. Else all return. */
  private cutPower(): Played {
    const { context, world, rng } = this;
    const hasCore = owesProgress(context) && isSettled(world) && rng.below(2) === 0;
    const core = hasCore ? drawCore(world, rng) : null;
    this.perform({ kind: 'crash', nodes: world.nodeIds });
    // Unless the power returns at once, nothing is in flight that could wake a node.
    if (rng.below(BRIEF_CUT_ONE_IN) > 0) loseMessages(world);
    if (core !== null && world.violation === null) return this.recoverWith(core);
    const returning = availableNodes(world).map((node) => world.nodeIds[node] as string);
    this.perform({ kind: 'restart', nodes: returning });
    return this.recover();
  }

  /** Timeouts fire for a while. The rest of the outage passes at once, as if all nodes paused. */
  private cutNetwork(): Played {
    const { world, rng } = this;
    const mayBeLong = this.context.scope.outlivesSessions === true || this.drain();
    const restUs = mayBeLong ? LONG_OUTAGE_US : 0;
    loseMessages(world);
    const clients = world.clients.length === 0 ? [] : [world.clients.map(({ id }) => id)];
    this.perform({ kind: 'partition', sides: [...world.nodeIds.map((id) => [id]), ...clients] });
    this.goOn(rng.below(this.context.scope.horizon >> 1));
    this.perform({ kind: 'heal', what: 'partitions' }, world.now + restUs);
    return this.recover();
  }

  /**
   * Lets the open operations end, and returns whether the outcome of all is known. Otherwise a
   * client or a node could repeat one after its session has expired, and no protocol with sessions
   * promises to notice that.
   */
  private drain(): boolean {
    const { world } = this;
    this.isDraining = true;
    this.goOn(DRAIN_HORIZONS * this.context.scope.horizon);
    this.isDraining = false;
    return !hasOpenOperation(world) && (recorderOf(world)?.outcomes().info ?? 0) === 0;
  }

  private recover(): Played {
    const { context, world } = this;
    this.goOn(2 * context.scope.horizon);
    if (!owesProgress(context) || mayHaveBackedOff(context, world)) return this.finish();
    return withProgressCheck(context, this.number, world, this.events, this.watch);
  }

  private recoverWith(core: readonly number[]): Played {
    const { context, world, events } = this;
    const { scope } = context;
    const { checksProgress = true } = scope;
    const plan = { ...defaultLiveness, core, checksProgress, hasPhase: true, isCoreKnown: true };
    const played = { events, violation: null, world, worldSeed: context.worldSeedOf(this.number) };
    return checkProgress(played, { scope, plan }, this.watch);
  }

  private finish(): Played {
    return finishRun(this.context, this.number, this.world, this.events);
  }

  private get events(): number {
    return this.world.eventIndex - this.firstEvent;
  }

  private goOn(maxEvents: number): void {
    run(this.world, { untilUs: forever, maxEvents }, this.choices);
  }

  /** Leases that end before the fault end first. */
  private perform(fault: FaultAction, at = this.world.now): void {
    const { world } = this;
    if (world.violation !== null) return;
    const event = world.scheduleFault(at, fault);
    for (let next = null; next !== event && world.violation === null;) {
      next = overdueBefore(world, event) ?? event;
      world.perform(next);
    }
  }
}

function hasOpenOperation({ clients }: World): boolean {
  return clients.some(({ open }) => open !== null);
}

/** Whether all nodes agree on the voters, and have decided and written their whole log. */
function isSettled(world: World): boolean {
  const views = world.nodes.map(({ index, isWriting }) => {
    const seen = observationOf(world, index);
    if (seen === null || isWriting || (seen.log?.lastIndex ?? 0) > seen.decided) return null;
    return JSON.stringify([seen.decided, seen.electorates]);
  });
  return hasLog(world) && views.every((view) => view !== null && view === views[0]);
}
