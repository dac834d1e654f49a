/** The clock check: looks at the scenario's own skew, and runs a variant with more skew. */
import type { Fault } from '../../../advisor/index.ts';
import { evidenceOf, remediesOf } from './blame.ts';
import type { Cause } from './cause.ts';
import { compare } from './comparison.ts';
import { remedyOf } from './fixes.ts';
import { faultsOf } from './families.ts';
import { finding, plural, read, seen, type Evidence, type Finding } from './finding.ts';
import { summarizeOutcome, describeOutcome, type VariantRunner } from './variant-runner.ts';

const QUESTION = 'Clock skew within bounds?';

export function clocks(runner: VariantRunner, cause: Cause): Finding {
  const { scenario, original } = runner;
  const skew = skewOf(runner);
  const bound = scenario.options['reads'] === 'lease' ? leaseDriftPpm(runner) : null;
  const isSkewed = skew.hasRandom || skew.jumps > 0 || skew.driftPpm > 0;
  const random = skew.hasRandom ? ', plus random clock faults' : '';
  const jumps = `${plural(skew.jumps, 'jump')}${random}`;
  const evidence: Evidence[] = [
    ...(bound === null
      ? []
      : [read(`leases are safe while each clock drifts by at most ${bound} ppm`)]),
    read(
      isSkewed
        ? `the scenario has clock drift of up to ${skew.driftPpm} ppm and ${jumps}`
        : 'the scenario has no clock skew',
    ),
  ];
  const spared = cause.runWithout('clocks');
  if (isSkewed) evidence.push(seen(`original run, with that skew: ${summarizeOutcome(original)}`));
  if (spared !== null) {
    evidence.push(seen(`the same run with exact clocks: ${describeOutcome(spared)}`));
    const change = 'keep the clocks synchronized';
    const remedies = [...cause.fixes.map(remedyOf), { change, outcome: describeOutcome(spared) }];
    return finding('clocks', QUESTION, 'no', evidence, remedies);
  }
  const late: Fault = { pause: original.monitor.nodeIds.slice(0, 1) };
  // The control with a paused node shows whether any delay causes the violation, or only skew.
  const controls = [runner.variant([]), runner.variant([late])];
  const comparison = compare(runner, runner.variant(moreSkew(runner, bound)), controls);
  const isBeyond = bound !== null && skew.driftPpm > bound;
  const isBad = isBeyond || comparison.result === 'harmful';
  evidence.push(...evidenceOf(comparison, howSkewed(bound), 'with exact clocks'));
  const answer = isBad ? 'no' : comparison.result === 'harmless' ? 'yes' : 'unknown';
  const remedies = remediesOf(runner, comparison);
  if (isBeyond && comparison.result === 'harmless') {
    const change = `limit clock drift to ${driftOf(bound)} ppm`;
    remedies.push({ change, outcome: describeOutcome(comparison.run) });
  }
  return finding('clocks', QUESTION, answer, evidence, remedies);
}

/** The scenario's clock drifts and jumps, from its timeline, schedule and random faults. */
function skewOf({ scenario }: VariantRunner) {
  const { written, hasRandom } = faultsOf(scenario, 'clocks');
  const drifts = written.map((fault) => (fault.kind === 'clock-drift' ? Math.abs(fault.ppm) : 0));
  const jumps = written.filter(({ kind }) => kind === 'clock-step').length;
  return { driftPpm: Math.max(0, ...drifts), jumps, hasRandom };
}

/**
 * The largest drift per clock at which leases are safe. Multi-Paxos has an option for it. Raft
 * instead bounds how far two clocks drift apart within the minimum election timeout, by default a
 * fifth of that timeout.
 */
function leaseDriftPpm({ entry, scenario: { options } }: VariantRunner): number {
  if (entry.name !== 'raft') return Number(options['clock_drift_ppm'] ?? 200_000);
  const { clock_bound_ms: boundMs, election_timeout_ms: timeout } = options;
  const [leastMs] = Array.isArray(timeout) ? (timeout as number[]) : [];
  const isGiven = typeof boundMs === 'number' && leastMs !== undefined;
  return Math.floor(((isGiven ? boundMs / leastMs : 0.2) / 2) * 1_000_000);
}

const DRIFT_PPM = 100_000;

function driftOf(bound: number | null): number {
  return bound === null ? DRIFT_PPM : Math.floor(bound * 0.9);
}

function howSkewed(bound: number | null): string {
  const jump = bound === null ? ', a jump forwards by 5 s and a jump backwards' : '';
  return `with a clock drift of ±${driftOf(bound)} ppm${jump}`;
}

function moreSkew({ original, faultWindow }: VariantRunner, bound: number | null): Fault[] {
  const ids = original.monitor.nodeIds;
  const ppm = driftOf(bound);
  const skew: Fault[] = [{ 'clock-drift': { nodes: ids.slice(0, 1), ppm } }];
  if (ids.length > 1) {
    skew.push({ 'clock-drift': { nodes: ids.slice(1, 2), ppm: -ppm } });
  }
  // Leases tolerate bounded drift but not jumps, so jumps would prove nothing.
  if (bound !== null) return skew;
  // A clock that jumps backwards repeats timestamps.
  const back = { nodes: ids.slice(-1), by: `-${Math.ceil(faultWindow.from / 2)}ms` };
  skew.push({ 'clock-step': back });
  if (ids.length > 1) skew.push({ 'clock-step': { nodes: ids.slice(0, 1), by: '5s' } });
  return skew;
}
