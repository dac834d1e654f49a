/** The guide's property with lies: what it finds in a PBFT class, and what a value costs. */
import { guideOf, runTest, type Guide } from './guide.ts';

export interface LieFlags {
  readonly only?: string;
  readonly seed?: string;
  readonly runs?: string;
  readonly against?: string;
}

/** By code: words of its message. */
const WARNINGS: Readonly<Record<string, string>> = {
  'malformed-lie': 'after a lie without a field',
  'spoiled-evidence-accepted': 'reacted to spoiled evidence',
};

export async function guideWithLies(flags: LieFlags, protocol: string): Promise<Guide> {
  const guide = await guideOf('pbft', Number(flags.seed ?? 1), flags.against);
  const scenarios = guide.scenarios.slice(-1).map((scenario) => ({ ...scenario, protocol }));
  return { ...guide, scenarios, numRuns: Number(flags.runs ?? guide.numRuns) };
}

export function outcomeOf(guide: Guide, bugs: readonly string[]): string {
  const { failure, printed } = runTest(guide, bugs);
  if (failure !== undefined) return `${failure.invariant} at value ${failure.value + 1}`;
  const warnings = Object.keys(WARNINGS).filter((code) => printed.includes(WARNINGS[code] ?? ''));
  return ['no failure', ...warnings].join(', ');
}

const VALUES = { warmUp: 10, measured: 100 };

export async function classLiesBench(): Promise<object> {
  const guide = await guideOf('pbft', 1);
  runTest({ ...guide, numRuns: VALUES.warmUp }, []);
  const withoutLiesMs = valueMs(guide, false);
  const withLiesMs = valueMs(guide, true);
  return { withoutLiesMs, withLiesMs, ratio: Number((withLiesMs / withoutLiesMs).toFixed(2)) };
}

/** Neither side has a check of progress. */
function valueMs(guide: Guide, byzantine: boolean): number {
  const scenarios = guide.scenarios.slice(-1).map((scenario) => ({
    ...scenario,
    network_assumptions: { byzantine },
    invariants: ['consensus/voting'],
    skip: ['liveness/every-member-decides'],
  }));
  const before = process.cpuUsage();
  const { failure, printed } = runTest({ ...guide, scenarios, numRuns: VALUES.measured }, []);
  const { user, system } = process.cpuUsage(before);
  if (failure !== undefined) throw new Error(`the correct class fails:\n${printed}`);
  return Math.round((user + system) / 1000 / VALUES.measured);
}
