/** The partition check: looks at the original run's partitions, and tries one if there are none. */
import type { Cause } from './cause.ts';
import { faultsOf } from './families.ts';
import { finding, plural, read, seen, type Finding } from './finding.ts';
import { summarizeOutcome, describeOutcome, type VariantRunner } from './variant-runner.ts';

const QUESTION = 'Network partition tested?';

export function partition(runner: VariantRunner, cause: Cause): Finding {
  const { scenario, original } = runner;
  if (scenario.cluster_config.nodes < 2) {
    return finding('partition', QUESTION, 'does not apply', [
      read('the cluster has only one node'),
    ]);
  }
  const { written, hasRandom } = faultsOf(scenario, 'partitions');
  const { partitionCount, partitionDrops } = original.monitor;
  const drawn = hasRandom ? ', plus random ones' : '';
  const evidence = [read(`the scenario has ${plural(written.length, 'partition')}${drawn}`)];
  if (partitionDrops > 0) {
    const messages = plural(partitionDrops, 'message');
    const lost = `${plural(partitionCount, 'partition')} dropped ${messages}`;
    evidence.push(seen(`${lost}: ${summarizeOutcome(original)}`));
    const spared = cause.runWithout('partitions');
    if (spared !== null) evidence.push(seen(`without partitions: ${describeOutcome(spared)}`));
    const isTested = original.held > 0 || original.violated !== null;
    return finding('partition', QUESTION, isTested ? 'yes' : 'unknown', evidence);
  }
  if (written.length > 0 && (original.violated !== null || !original.isComplete)) {
    evidence.push(
      seen(
        'the original run ended before a partition dropped a message: ' +
          summarizeOutcome(original),
      ),
    );
    return finding('partition', QUESTION, 'unknown', evidence);
  }
  // Two nodes have no minority.
  const isPair = original.monitor.nodeIds.length === 2;
  const [one = '', other = ''] = isPair ? original.monitor.nodeIds : ['{minority}', '{majority}'];
  const run = runner.run(runner.variant([{ partition: [[one], [other]] }]));
  const who = run.monitor.hadLeader ? 'the leader and a minority' : 'a minority';
  const outcome = `with ${isPair ? one : who} isolated: ${describeOutcome(run)}`;
  evidence.push(seen('no partition dropped a message in the original run'), seen(outcome));
  const { from, to, end } = runner.faultWindow;
  const change =
    'test a partition: add to faults ' +
    `{ at: ${from}ms, partition: [['${one}'], ['${other}']], for: ${to - from}ms }` +
    (scenario.duration < 1000 * end ? `, and set duration to ${end}ms` : '');
  return finding('partition', QUESTION, 'no', evidence, [
    { change, outcome: describeOutcome(run) },
  ]);
}
