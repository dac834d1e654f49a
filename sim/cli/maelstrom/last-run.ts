/** Keeps the run whose statistics and logs are printed: the first that failed, or else the last. */
import type { World } from '../../engine/index.ts';
import { search, type Target, type TestResult } from '../../pipeline/index.ts';
import type { Probe } from '../../search/index.ts';

const ENDED = 'ended';

export class LastRun {
  world: World | undefined;
  private readonly target: Target;

  constructor(target: Target) {
    this.target = target;
  }

  readonly probes: readonly Probe[] = [
    {
      id: ENDED,
      title: 'a run ends',
      holds: (world) => {
        if (!this.world?.violation) this.world = world;
        return true;
      },
    },
  ];

  /** Repeats that run if another thread has made it. */
  readonly afterwards = async (
    { totals, reached }: TestResult,
    signal: AbortSignal,
  ): Promise<void> => {
    const { found, runs, tally } = totals;
    // A regression file has failed before any run.
    if (tally.runs === undefined) return;
    // The JSON output has this count, and workers lack the probe.
    totals.probes.set(ENDED, runs);
    // When a search is cut short, the last run of any thread will do.
    if (found === null && (reached !== null || signal.aborted)) return;
    const seed = String(Number(this.target.seed) + (found?.run ?? runs - 1));
    if (this.world?.config.seed === seed) return;
    this.world = undefined;
    await search(
      { ...this.target, seed },
      { runs: 1, probes: this.probes, signal, isWanted: () => false },
    );
  };
}
