/** The guide's property with lies: what it finds in a PBFT class, and what a value costs. */
import { currentGuide, olderGuide, runTest, type Guide } from './guide.ts';

export interface LieFlags {
  readonly only?: string;
  readonly seed?: string;
  readonly runs?: string;
  readonly against?: string;
}

export async function guideWithLies(flags: LieFlags, protocol: string): Promise<Guide> {
  const seed = Number(flags.seed ?? 1);
  const current = await currentGuide('pbft', seed);
  const { api } = flags.against ? await olderGuide('pbft', seed, flags.against) : current;
  const scenarios = current.scenarios.slice(-1).map((scenario) => ({ ...scenario, protocol }));
  return { ...current, api, scenarios, numRuns: Number(flags.runs ?? current.numRuns) };
}

export function outcomeOf(guide: Guide, bugs: readonly string[]): string {
  const { failure } = runTest(guide, bugs);
  return failure ? `${failure.invariant} at value ${failure.value + 1}` : 'no failure';
}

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
