/** What a value of the guide's property costs for the PBFT class, with lies and without. */
import { currentGuide, runTest, type Guide } from './guide.ts';

const VALUES = { warmUp: 10, measured: 100 };

export async function classLiesBench(): Promise<object> {
  const guide = await currentGuide('pbft', 1);
  runTest({ ...guide, numRuns: VALUES.warmUp }, []);
  const withoutLiesMs = valueMs(guide, false);
  const withLiesMs = valueMs(guide, true);
  return { withoutLiesMs, withLiesMs, ratio: Number((withLiesMs / withoutLiesMs).toFixed(2)) };
}

/** Runs with lies get no check of progress, so neither side has one. */
function valueMs(guide: Guide, byzantine: boolean): number {
  const scenarios = guide.scenarios.slice(-1).map((scenario) => ({
    ...scenario,
    network_assumptions: { byzantine },
    skip: ['liveness/every-member-decides'],
  }));
  const before = process.cpuUsage();
  const { failure, printed } = runTest({ ...guide, scenarios, numRuns: VALUES.measured }, []);
  const { user, system } = process.cpuUsage(before);
  if (failure !== undefined) throw new Error(`the correct class fails:\n${printed}`);
  return Math.round((user + system) / 1000 / VALUES.measured);
}
