/** Measures the figures of one run. docs/studies.md defines them. */
import type { Completion, EventRecord, LogEvent, Observer } from '../../engine/index.ts';
import type { SendRecord, World, WorldView } from '../../engine/index.ts';
import { distributionOf, percentile, type Distribution } from './distribution.ts';
import { electionResults } from './elections.ts';
import { Leadership } from './leadership.ts';
import { backlogUs, Operations } from './operations.ts';
import { lengthOf, perSecond, type Period } from './service.ts';
import { availabilityOf, latenciesIn, longestWaitUs, steadyPeriod } from './steady.ts';

/** Counts are of the whole run; rates and latencies leave out the start-up. Null is unknown. */
export interface RunFigures {
  readonly confirmed: number;
  /** Refused, or ended with an unknown outcome. */
  readonly failed: number;
  readonly open: number;
  readonly opsPerSecond: number | null;
  readonly p50Ms: number | null;
  readonly p99Ms: number | null;
  readonly latencies: Distribution;
  /** How far an open workload ended behind its arrivals. Null if it kept up. */
  readonly backlogMs: number | null;
  readonly availability: number | null;
  /** A longer wait is an outage even without a failover. */
  readonly longestWaitMs: number;
  /** Messages between nodes, heartbeats included, for each confirmed operation. */
  readonly messagesPerOp: number | null;
  /** Won or failed. */
  readonly elections: number | null;
  readonly splitVotes: number | null;
  /** The length of each finished period without a leader, after the first fault. */
  readonly newLeaderMs: readonly number[];
  /** The number of such periods that outlasted the run. */
  readonly leaderless: number;
  /** Lossy links and Byzantine nodes count as faults. */
  readonly hadFault: boolean;
  /** The scenario has random faults, but this run had none. */
  readonly wasSpared: boolean;
}

/** Observes one run. Call `figures()` afterwards. */
export class Meter implements Observer {
  readonly operations = new Operations();
  /** The number of partitions that have begun. */
  partitions = 0;
  // `begin` sets these two before the first event.
  protected world!: World;
  protected leadership!: Leadership;
  /** What nodes log as they start. Null after `begin`. */
  private early: [node: number, event: LogEvent][] | null = [];
  private nodes = 0;
  private messages = 0;
  private firstInjectedUs = Infinity;
  /** For each confirmed operation, the number of messages until then. */
  private readonly messagesUntil: number[] = [];

  begin(world: World): void {
    this.world = world;
    this.nodes = world.nodes.length;
    this.leadership = new Leadership(world);
    for (const [node, event] of this.early ?? []) this.leadership.onLog(node, event);
    this.early = null;
  }

  afterEvent(_world: WorldView, { event }: EventRecord): void {
    this.operations.afterEvent(this.world, event);
    if (event.actor < this.nodes) this.leadership.afterEvent(event);
  }

  onLog(node: number, event: LogEvent): void {
    if (node < 0 && event.event === 'partition_detected') this.partitions++;
    if (this.early === null) this.leadership.onLog(node, event);
    else this.early.push([node, event]);
  }

  onFault(): void {
    this.firstInjectedUs = Math.min(this.firstInjectedUs, this.world.now);
  }

  onSend({ from, to }: SendRecord): void {
    if (from < this.nodes && to < this.nodes) this.messages++;
  }

  onOutcome(client: number, _sequence: number, completion: Completion): void {
    this.operations.onOutcome(this.world, client, completion);
    if (completion.type === 'ok') this.messagesUntil.push(this.messages);
  }

  figures(): RunFigures {
    const { world, operations, leadership } = this;
    const { ok, fail, info, open } = operations.outcomes;
    const period = steadyPeriod(operations, world);
    const latencies = latenciesIn(operations, period);
    const { groups } = leadership;
    const failovers = groups.flatMap((group) => group.failovers);
    const leaderless = groups.filter((group) => group.leaderlessSinceUs !== null).length;
    const endsUs = failovers.map(({ toUs }) => toUs).concat(leaderless > 0 ? world.now : []);
    const availability = availabilityOf(operations, world, endsUs);
    const withoutService = { opsPerSecond: availability === 0 ? 0 : null, messagesPerOp: null };
    const calmUs = world.config.randomFaultsUntilUs;
    const behindUs = backlogUs(world);
    const elections = electionResults.reduce((sum, result) => sum + leadership.count(result), 0);
    return {
      confirmed: ok,
      failed: fail + info,
      open,
      ...(period === null ? withoutService : this.ratesIn(period)),
      p50Ms: percentile(latencies, 0.5),
      p99Ms: percentile(latencies, 0.99),
      latencies: distributionOf(latencies),
      backlogMs: behindUs === null ? null : behindUs / 1000,
      availability,
      longestWaitMs: longestWaitUs(world) / 1000,
      elections: groups.length === 0 ? null : elections,
      splitVotes: groups.length === 0 ? null : leadership.count('split_vote'),
      newLeaderMs: failovers.map((failover) => lengthOf(failover) / 1000),
      leaderless,
      hadFault: leadership.hadFault,
      wasSpared: calmUs !== undefined && this.firstInjectedUs >= world.readyAt + calmUs,
    };
  }

  /** Messages count from one confirmation to another, so that they are of whole operations. */
  private ratesIn(period: Period): Pick<RunFigures, 'opsPerSecond' | 'messagesPerOp'> {
    const lastUntil = (us: number): number =>
      this.operations.confirmed.findLastIndex(({ endedUs }) => endedUs <= us);
    const first = lastUntil(period.fromUs);
    const last = lastUntil(period.toUs);
    const confirmed = last - first;
    const messages = (this.messagesUntil[last] as number) - (this.messagesUntil[first] as number);
    return {
      opsPerSecond: perSecond({ confirmed, durationUs: lengthOf(period) }),
      messagesPerOp: confirmed === 0 ? null : messages / confirmed,
    };
  }
}
