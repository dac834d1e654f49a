/** The partition check: looks at the original run's partitions, and tries one if there are none. */
import type { Cause } from './cause.ts';
import { faultsOf } from './families.ts';
import { finding, plural, read, seen, type Finding } from './finding.ts';
import { endOf, outcomeOf, type Patient } from './patient.ts';

const QUESTION = 'Network partition tested?';

export function partition(patient: Patient, cause: Cause): Finding {
  const { scenario, own } = patient;
  if (scenario.cluster_config.nodes < 2) {
    return finding('partition', QUESTION, 'does not apply', [
      read('the cluster has only one node'),
    ]);
  }
  const { written, byChance } = faultsOf(scenario, 'partitions');
  const { cutCount, cutMessages } = own.watch;
  const drawn = byChance ? ', plus random ones' : '';
  const evidence = [read(`the scenario has ${plural(written.length, 'partition')}${drawn}`)];
  if (cutMessages > 0) {
    const lost = `${plural(cutCount, 'partition')} dropped ${plural(cutMessages, 'message')}`;
    evidence.push(seen(`${lost}: ${endOf(own)}`));
    const spared = cause.runWithout('partitions');
    if (spared !== null) evidence.push(seen(`without partitions: ${outcomeOf(spared)}`));
    const isTested = own.held > 0 || own.violated !== null;
    return finding('partition', QUESTION, isTested ? 'yes' : 'unknown', evidence);
  }
  if (written.length > 0 && (own.violated !== null || !own.isComplete)) {
    evidence.push(
      seen(`the original run ended before a partition dropped a message: ${endOf(own)}`),
    );
    return finding('partition', QUESTION, 'unknown', evidence);
  }
  // Two nodes have no minority.
  const isPair = own.watch.nodeIds.length === 2;
  const [one = '', other = ''] = isPair ? own.watch.nodeIds : ['{minority}', '{majority}'];
  const run = patient.run(patient.variant([{ partition: [[one], [other]] }]));
  const who = run.watch.isLed ? 'the leader and a minority' : 'a minority';
  const outcome = `with ${isPair ? one : who} isolated: ${outcomeOf(run)}`;
  evidence.push(seen('no partition dropped a message in the original run'), seen(outcome));
  const { from, to, end } = patient.course;
  const change =
    'test a partition: add to faults ' +
    `{ at: ${from}ms, partition: [['${one}'], ['${other}']], for: ${to - from}ms }` +
    (scenario.duration < 1000 * end ? `, and set duration to ${end}ms` : '');
  return finding('partition', QUESTION, 'no', evidence, [{ change, outcome: outcomeOf(run) }]);
}
