/** Clock skew within bounds? By the skew that the scenario has, and by a run with more of it. */
import type { Fault } from '../trial.ts';
import { evidenceOf, remediesOf } from './blame.ts';
import type { Cause } from './cause.ts';
import { compare } from './comparison.ts';
import { remedyOf } from './cures.ts';
import { faultsOf } from './families.ts';
import { finding, plural, read, seen, type Evidence, type Finding } from './finding.ts';
import { endOf, outcomeOf, type Patient } from './patient.ts';

const QUESTION = 'Clock skew within bounds?';

export function clocks(patient: Patient, cause: Cause): Finding {
  const { scenario, own } = patient;
  const skew = skewOf(patient);
  const bound = scenario.options['reads'] === 'lease' ? leaseDriftPpm(patient) : null;
  const jumps = `${plural(skew.jumps, 'jump')}${skew.byChance ? ', and more by chance' : ''}`;
  const evidence: Evidence[] = [
    ...(bound === null
      ? []
      : [read(`leases are safe while each clock drifts by at most ${bound} ppm`)]),
    read(`the scenario has drifts of up to ${skew.driftPpm} ppm and ${jumps}`),
  ];
  const isSkewed = skew.byChance || skew.jumps > 0 || skew.driftPpm > 0;
  const spared = cause.runWithout('clocks');
  if (isSkewed) evidence.push(seen(`its own run, with that skew: ${endOf(own)}`));
  if (spared !== null) {
    evidence.push(seen(`the same run with right clocks: ${outcomeOf(spared)}`));
    const change = 'keep the clocks right';
    const remedies = [...cause.cures.map(remedyOf), { change, outcome: outcomeOf(spared) }];
    return finding('clocks', QUESTION, 'no', evidence, remedies);
  }
  const late: Fault = { pause: own.watch.nodeIds.slice(0, 1) };
  // Whoever is late for another reason tells whether it takes a clock to do the harm.
  const controls = [patient.variant([]), patient.variant([late])];
  const comparison = compare(patient, patient.variant(moreSkew(patient, bound)), controls);
  const isBeyond = bound !== null && skew.driftPpm > bound;
  const isBad = isBeyond || comparison.result === 'harmful';
  evidence.push(...evidenceOf(comparison, howSkewed(bound), 'with right clocks'));
  const answer = isBad ? 'no' : comparison.result === 'harmless' ? 'yes' : 'unknown';
  const remedies = remediesOf(patient, comparison);
  if (isBeyond && comparison.result === 'harmless') {
    const change = `let no clock drift by more than ${driftOf(bound)} ppm`;
    remedies.push({ change, outcome: outcomeOf(comparison.run) });
  }
  return finding('clocks', QUESTION, answer, evidence, remedies);
}

/** The drifts and jumps of the scenario, in its timeline, its schedule, and by chance. */
function skewOf({ scenario }: Patient) {
  const { written, byChance } = faultsOf(scenario, 'clocks');
  const drifts = written.map((fault) => (fault.kind === 'clock-drift' ? Math.abs(fault.ppm) : 0));
  const jumps = written.filter(({ kind }) => kind === 'clock-step').length;
  return { driftPpm: Math.max(0, ...drifts), jumps, byChance };
}

/**
 * By how much each clock may run fast or slow while leases are safe. Multi-Paxos says that itself;
 * Raft says how far two clocks may drift apart within the least election timeout, by default a
 * fifth of it.
 */
function leaseDriftPpm({ entry, scenario: { options } }: Patient): number {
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
  const jump = bound === null ? ', one that jumps by 5 s and one that is set back' : '';
  return `with clocks that drift by ${driftOf(bound)} ppm both ways${jump}`;
}

function moreSkew({ own, course }: Patient, bound: number | null): Fault[] {
  const ids = own.watch.nodeIds;
  const ppm = driftOf(bound);
  const skew: Fault[] = [{ 'clock-drift': { nodes: ids.slice(0, 1), ppm } }];
  if (ids.length > 1) {
    skew.push({ 'clock-drift': { nodes: ids.slice(1, 2), ppm: -ppm } });
  }
  // A jump is no drift: leases do not claim to survive it.
  if (bound !== null) return skew;
  // One that is set back shows times that it has shown before.
  const back = { nodes: ids.slice(-1), by: `-${Math.ceil(course.from / 2)}ms` };
  skew.push({ 'clock-step': back });
  if (ids.length > 1) skew.push({ 'clock-step': { nodes: ids.slice(0, 1), by: '5s' } });
  return skew;
}
