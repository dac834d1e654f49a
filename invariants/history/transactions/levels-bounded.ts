/** Levels without their own checker, bounded by a stronger level and by weaker ones. */
import type { CheckResult } from '../result.ts';

/** By level: one that implies it, and those that it implies. */
export const bounds: Readonly<Record<string, readonly [string, ...string[]]>> = {
  'monotonic-view': ['snapshot-isolation', 'read-committed'],
  'monotonic-snapshot-read': ['snapshot-isolation', 'read-committed'],
  'consistent-view': ['snapshot-isolation', 'cursor-stability', 'monotonic-atomic-view'],
  'forward-consistent-view': ['snapshot-isolation', 'consistent-view'],
  'update-serializable': ['serializable', 'consistent-view'],
  'causal-cerone': ['snapshot-isolation', 'read-atomic'],
  prefix: ['snapshot-isolation', 'read-atomic'],
  'parallel-snapshot-isolation': ['snapshot-isolation', 'read-atomic', 'consistent-view'],
};

/** Unknown for a history that lies between the bounds; null for a level that has none. */
export function checkByBounds(
  level: string,
  checkAt: (level: string) => CheckResult,
): CheckResult | null {
  const [stronger, ...weaker] = Object.hasOwn(bounds, level) ? (bounds[level] ?? []) : [];
  if (stronger === undefined) return null;
  const above = checkAt(stronger);
  if (above.verdict === 'valid') return above;
  for (const name of weaker) {
    const below = checkAt(name);
    if (below.verdict !== 'invalid') continue;
    if (below.counterexample === undefined) return below;
    const because = [...below.counterexample.because, `${level} implies ${name}.`];
    return { ...below, counterexample: { ...below.counterexample, because } };
  }
  const { algorithm, operations, configurations } = above;
  const exhausted =
    above.exhausted ??
    `${level} has no exact check: the stronger ${stronger} does not hold, ` +
      `and nothing was found against the weaker ${weaker.join(' or ')}`;
  return { verdict: 'unknown', algorithm, operations, configurations, exhausted };
}
