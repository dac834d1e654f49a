/** The figures of a study: their values in one run, and their estimates over a point's runs. */
import {
  distributionOf,
  Mean,
  percentile,
  Pool,
  unlessFaultsAreRare,
} from '../../../trace/metrics/index.ts';
import type { Distribution, Estimate, RunFigures } from '../../../trace/metrics/index.ts';

export interface Figure {
  /** In the CSV file and in JSON. */
  readonly name: string;
  /** In the table. */
  readonly heading: string;
  /** In a plot. */
  readonly title: string;
  readonly of: (run: RunFigures) => number | null;
  /** A percentile of the samples of all runs. Other figures are means over the runs. */
  readonly pooled?: { readonly samples: 'latency' | 'failover'; readonly share: number };
  /** The value is between 0 and 1, and is shown in percent. */
  readonly isShare?: true;
  /** With faults, a rare run can have many times the usual value. */
  readonly hasLongTail?: true;
  /** Tables and plots leave it out if it is 0 in every run. */
  readonly isDetail?: true;
}

export const FIGURES: readonly Figure[] = [
  {
    name: 'ops_per_second',
    heading: 'ops/s',
    title: 'Confirmed operations per second',
    of: (run) => run.opsPerSecond,
  },
  {
    name: 'p50_ms',
    heading: 'p50 ms',
    title: 'Median latency (ms)',
    of: (run) => run.p50Ms,
    pooled: { samples: 'latency', share: 0.5 },
  },
  {
    name: 'p99_ms',
    heading: 'p99 ms',
    title: '99th percentile of latency (ms)',
    of: (run) => run.p99Ms,
    pooled: { samples: 'latency', share: 0.99 },
  },
  {
    name: 'failed',
    heading: 'failed ops',
    title: 'Failed operations in a run',
    of: (run) => (hasOperations(run) ? run.failed : null),
  },
  {
    name: 'open',
    heading: 'open ops',
    title: 'Open operations at the end of a run',
    of: (run) => (hasOperations(run) ? run.open : null),
  },
  {
    name: 'availability',
    heading: 'available %',
    title: 'Availability (%)',
    of: (run) => run.availability,
    isShare: true,
  },
  {
    name: 'messages_per_op',
    heading: 'messages/op',
    title: 'Messages between nodes per operation',
    of: (run) => run.messagesPerOp,
    hasLongTail: true,
  },
  {
    name: 'elections',
    heading: 'elections',
    title: 'Elections in a run',
    of: (run) => run.elections,
  },
  {
    name: 'split_votes',
    heading: 'split votes',
    title: 'Split votes in a run',
    of: (run) => run.splitVotes,
    isDetail: true,
  },
  {
    name: 'failover_mean_ms',
    heading: 'failover ms',
    title: 'Mean failover (ms)',
    of: ({ newLeaderMs: times }) =>
      times.length === 0 ? null : times.reduce((sum, ms) => sum + ms) / times.length,
    hasLongTail: true,
  },
  {
    name: 'failover_p50_ms',
    heading: 'failover p50',
    title: 'Median failover (ms)',
    of: (run) => failoverAt(run, 0.5),
    pooled: { samples: 'failover', share: 0.5 },
  },
  {
    name: 'failover_max_ms',
    heading: 'failover max',
    title: 'Longest failover (ms)',
    of: (run) => failoverAt(run, 1),
    pooled: { samples: 'failover', share: 1 },
  },
];

function hasOperations({ confirmed, failed, open }: RunFigures): boolean {
  return confirmed + failed + open > 0;
}

function failoverAt({ newLeaderMs }: RunFigures, share: number): number | null {
  return percentile(
    newLeaderMs.toSorted((a, b) => a - b),
    share,
  );
}

export interface Summary {
  /** By the name of the figure. Null if no run has it. */
  readonly estimates: Readonly<Record<string, Estimate | null>>;
  readonly latency: Distribution;
  readonly failover: Distribution;
  /** The failovers that had not ended with their run. */
  readonly unfinishedFailovers: number;
  /** A longer wait is an outage even without a failover. Null without a run. */
  readonly longestWaitMs: number | null;
  readonly hadFault: boolean;
}

/** Sums up the runs of one point, in memory that does not grow with their number. */
export class Samples {
  private readonly means = new Map(
    FIGURES.filter(({ pooled }) => !pooled).map((figure) => [figure, new Mean()]),
  );
  private readonly pools = { latency: new Pool(), failover: new Pool() };
  private unfinishedFailovers = 0;
  private longestWaitMs: number | null = null;
  private hadFault = false;
  private runs = 0;
  private spared = 0;

  add(run: RunFigures): void {
    for (const [figure, mean] of this.means) mean.add(figure.of(run));
    if (run.latencies.length > 0) this.pools.latency.add(run.latencies);
    if (run.newLeaderMs.length > 0) this.pools.failover.add(distributionOf(run.newLeaderMs));
    this.unfinishedFailovers += run.leaderless;
    this.longestWaitMs = run.longestWaitMs;
    this.hadFault ||= run.hadFault;
    this.runs++;
    if (run.wasSpared) this.spared++;
  }

  summary(): Summary {
    return {
      estimates: Object.fromEntries(
        FIGURES.map((one) => [
          one.name,
          unlessFaultsAreRare(this.estimate(one), this.runs, this.spared),
        ]),
      ),
      latency: this.pools.latency.all(),
      failover: this.pools.failover.all(),
      unfinishedFailovers: this.unfinishedFailovers,
      longestWaitMs: this.longestWaitMs,
      hadFault: this.hadFault,
    };
  }

  private estimate(figure: Figure): Estimate | null {
    const { pooled, isShare } = figure;
    if (pooled) return this.pools[pooled.samples].estimate(pooled.share);
    const hasLongTail = figure.hasLongTail && this.hadFault;
    return this.means.get(figure)?.estimate({ isShare, hasLongTail }) ?? null;
  }
}
