/** What `aimed` and `paced` share: a timed run that decides on its faults between its events. */
import { EventKind, mixString, payloadType, UnderSearch } from '../../engine/index.ts';
import type { AnyMessage, PendingEvent, World } from '../../engine/index.ts';
import { endsProcess, entriesAt, pick, programOf } from '../../faults/index.ts';
import { scheduleTimed, Timeline, withinLimits } from '../../faults/index.ts';
import type { Draw, FaultDraft, Topology } from '../../faults/index.ts';
import { withPlan, type Played } from '../search-strategy.ts';
import { faultWindowUs, type Setting } from './setting.ts';
import { inOrder, runUntil, takeSlice, type TimedRun } from './timed.ts';

/** Some harm shows only long after its fault. */
const FULL_LENGTH_ONE_IN = 4;

/** An error reply does nothing without a request, so it waits at least this long for one. */
const REQUEST_WAIT_US = 500_000;

/** The free time between two events. Both ends are excluded. */
export interface Gap {
  readonly nowUs: number;
  readonly nextUs: number;
  readonly next: PendingEvent | null;
}

export abstract class Aimer {
  protected readonly setting: Setting;
  protected readonly draw: Draw;
  /** All faults are over by then. */
  protected readonly windowUs: number;
  /** The number of faults that may still come. */
  protected left = 0;
  private readonly run: TimedRun;
  private hasInjected = false;
  private lastEndUs = 0;
  /** How often `sometimes` rules have become true. */
  private reached = 0;
  /** The links on which a message has arrived, by `linkOf`. */
  private readonly usedLinks = new Set<number>();
  /** The nodes that `error-reply` may hit, and that a client has called so far. */
  private readonly servers = new Set<string>();

  constructor(run: TimedRun) {
    this.run = run;
    this.setting = run.setting;
    this.draw = run.draw;
    this.windowUs = faultWindowUs(run.setting);
  }

  /** Whether it has injected a fault into the gap. */
  protected abstract injectsIn(world: World, gap: Gap): boolean;
  protected abstract perform(world: World, event: PendingEvent): void;

  *play(): Generator<void, Played, void> {
    const { context, setting, worldSeed, draw, watch, faults } = this.run;
    const requests = setting.drawRequests(this.windowUs, draw);
    faults.push(...requests);
    const full = setting.durationUs;
    const world = context.withTimeline(worldSeed, { faults: requests, durationUs: full });
    const own = world.director;
    world.director = new UnderSearch(own);
    watch?.(world);
    while (world.counters.events < setting.maxEvents && this.aim(world)) yield;
    world.director = own;
    if (this.hasInjected) {
      // An empty timeline tells liveness monitors that no more faults will come.
      const rest = new Timeline([]);
      rest.begin(world);
      if (world.nodes.some(({ isDestroyed }) => isDestroyed)) rest.afterEvent(world, -1);
      world.director = withPlan(own, rest);
    }
    yield* runUntil(world, this.endUs(), setting.maxEvents);
    const timeline = { faults: inOrder(faults), durationUs: full };
    const { counters, violation } = world;
    return { events: counters.events, violation, world, worldSeed, timeline };
  }

  /** Whether to aim a fault at a `sometimes` rule that has just become true. */
  protected followsRule(world: World): boolean {
    const before = this.reached;
    this.reached = 0;
    for (const { monitor } of world.watchers) this.reached += monitor.reached ?? 0;
    return this.reached !== before && this.draw(2 + before) === 0;
  }

  /** Returns the time at which the fault ends. */
  protected inject(world: World, draft: FaultDraft, hit: readonly string[]): number {
    const { model, nodes } = this.setting;
    const { faults } = this.run;
    const { kind, atUs, forUs } = draft;
    const [aimed, victims] = kind === 'error-reply' ? this.atRequest(draft, hit) : [draft, hit];
    const drawn = entriesAt(aimed, victims, model[kind] ?? [], nodes, this.topologyOf(world));
    // Drops preparatory entries, such as a slow disk, that would start in the past.
    const all = drawn.filter((one) => one.atUs >= atUs);
    const entries = withinLimits(all, this.setting.limits, faults);
    for (const entry of entries) scheduleTimed(world, entry);
    faults.push(...entries);
    this.hasInjected ||= entries.length > 0;
    const endUs = atUs + (entries.some((one) => 'forUs' in one) || endsProcess(kind) ? forUs : 0);
    this.lastEndUs = Math.max(this.lastEndUs, endUs + aimed.forUs - forUs);
    return endUs;
  }

  /** Moves an error reply to where it can meet a request. Other faults need not wait for it. */
  private atRequest(draft: FaultDraft, hit: readonly string[]): [FaultDraft, readonly string[]] {
    const { servers } = this;
    const leftUs = 1000 * Math.floor((this.windowUs - draft.atUs) / 1000);
    const forUs = Math.max(draft.forUs, Math.min(REQUEST_WAIT_US, leftUs));
    const isAmiss = servers.size > 0 && hit.some((node) => !servers.has(node));
    return [{ ...draft, forUs }, isAmiss ? [pick(this.draw, [...servers])] : hit];
  }

  private noteServer({ nodeIds }: World, { kind, actor, payload }: PendingEvent): void {
    const targets = this.setting.model['error-reply'];
    if (targets === undefined || kind !== EventKind.message) return;
    const node = nodeIds[actor] ?? '';
    if ((payload as AnyMessage).stream?.up && targets.includes(node)) this.servers.add(node);
  }

  private topologyOf(world: World): Topology | undefined {
    const { topology, nodes } = this.setting;
    const haveTalked = (one: string, other: string) =>
      this.usedLinks.has(linkOf(world, nodes.indexOf(one), nodes.indexOf(other)));
    return topology && { ...topology, haveTalked };
  }

  /** A random time below this one, in whole milliseconds. */
  protected upTo(us: number): number {
    return 1000 * this.draw(Math.max(1, Math.floor(us / 1000)));
  }

  /** Performs some events and injects faults between them. Returns false after the last fault. */
  private aim(world: World): boolean {
    return takeSlice(world, () => this.step(world));
  }

  private step(world: World): boolean {
    if (this.left <= 0 || world.violation !== null) return false;
    const next = world.next();
    const nowUs = world.now - world.readyAt;
    const nextUs = world.nextTime() - world.readyAt;
    // A fault never shares its time with an event, so a timeline repeats the order exactly.
    const hasRoom = nextUs > nowUs + 1 && nowUs + 1 < this.windowUs;
    if (hasRoom && this.injectsIn(world, { nowUs, nextUs, next })) return true;
    if (next === null || nextUs >= this.windowUs) return false;
    if (next.from >= 0) this.usedLinks.add(linkOf(world, next.from, next.actor));
    this.noteServer(world, next);
    this.perform(world, next);
    return true;
  }

  /** When the run ends. Most bugs show soon after their faults, so most runs end early. */
  private endUs(): number {
    const { durationUs, needsEnd } = this.setting;
    if (needsEnd || !this.hasInjected || this.draw(FULL_LENGTH_ONE_IN) === 0) return durationUs;
    return Math.min(durationUs, this.lastEndUs + Math.ceil(durationUs / 5));
  }
}

/** The same number for both directions. */
function linkOf({ actors }: World, one: number, other: number): number {
  return Math.min(one, other) * actors + Math.max(one, other);
}

/** Events of the same type between the same programs are of one kind. */
export function kindOf({ nodeIds }: World, event: PendingEvent): number {
  const { kind, actor, from, name, payload } = event;
  const program = (one: number) => programOf(nodeIds[one] ?? '');
  return mixString(kind, `${program(actor)} ${program(from)} ${name || payloadType(payload)}`);
}
