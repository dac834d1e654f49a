/** The idempotency check: counts effects while messages are duplicated and the leader crashes. */
import {
  dedupWindowSeconds,
  longestRetrySeconds,
  PROGRAMS,
  workloadConfig,
} from '../../../scenario/index.ts';
import type { operationKinds } from '../../../scenario/index.ts';
import { evidenceOf, remediesOf } from './blame.ts';
import { withKeys } from './changes.ts';
import { compare, type Comparison } from './comparison.ts';
import { finding, read, type Evidence, type Finding } from './finding.ts';
import { describeOutcome, type VariantRunner } from './variant-runner.ts';

const QUESTION = 'Idempotency guaranteed?';
const EXACTLY_ONCE = 'history/exactly-once';

export function idempotency(runner: VariantRunner): Finding {
  const { scenario } = runner;
  if (!runner.hasClients || scenario.protocol === PROGRAMS) {
    const text =
      scenario.protocol === PROGRAMS
        ? 'the clients are your own programs, so write a rule to check idempotency'
        : `${scenario.protocol} has no clients`;
    return finding('idempotency', QUESTION, 'does not apply', [read(text)]);
  }
  const { required, key_format: format } = scenario.retry.idempotency;
  const window = dedupWindowSeconds(scenario);
  const longest = longestRetrySeconds(scenario);
  const evidence: Evidence[] = [
    read(
      required
        ? `retries reuse the idempotency key ${format}, which is kept for ${window} s`
        : 'idempotency.required is false, so each retry is a new request',
    ),
    read(`a client may retry for up to ${longest} s`),
  ];
  const { operations } = runner.entry;
  const kind = operations === 'list-append' ? operations : 'counter';
  const plain = operations === 'map' ? operations : 'register';
  const counted = withDuplicates(runner, kind);
  const isCounted = counted.run.measured.updates > 0;
  const comparison = isCounted ? counted : withDuplicates(runner, plain);
  evidence.push(
    ...evidenceOf(
      comparison,
      `${isCounted ? kind : plain} operations with duplicated and lost messages ` +
        (comparison.run.monitor.hadLeader ? 'and a leader crash' : '(no leader to crash)'),
      'with every request sent once',
    ),
  );
  const { run, result } = comparison;
  if (result === 'harmful' || !required || longest > window) {
    const remedies = remediesOf(runner, comparison);
    if (remedies.length === 0) remedies.push(...deduplicationRemedies(runner, comparison, longest));
    return finding('idempotency', QUESTION, 'no', evidence, remedies);
  }
  const once = run.measured.verdicts.find(({ id }) => id === EXACTLY_ONCE);
  // A register's effects cannot be counted, but its checker notices an old value that reappears.
  const isTested =
    result === 'harmless' && run.measured.updates > 0 && (!isCounted || once?.outcome === 'holds');
  return finding('idempotency', QUESTION, isTested ? 'yes' : 'unknown', evidence);
}

/** Runs with duplicates and retries. The control has the same message loss and the same crash. */
function withDuplicates(runner: VariantRunner, kind: (typeof operationKinds)[number]): Comparison {
  const { scenario } = runner;
  const clients = Math.max(2, Math.min(5, scenario.workload?.clients ?? 3));
  const levels = runner.catalogue.historyInvariants.flatMap(({ id }) =>
    id === EXACTLY_ONCE ? [] : id,
  );
  const { duplicate, loss } = scenario.network_assumptions;
  const network = { ...runner.faultFreeNetwork, loss: Math.max(loss, 0.05) };
  const change = {
    workload: workloadConfig.parse({ clients, operations: kind }),
    // A repeated effect breaks the level of consistency too, but this check names the cause.
    ...((kind === 'counter' || kind === 'list-append') && {
      invariants: [...(scenario.invariants ?? []), EXACTLY_ONCE],
      skip: [...(scenario.skip ?? []), ...levels],
    }),
  };
  const twice = { ...network, duplicate: Math.max(duplicate, 0.1) };
  const withFault = { ...change, network_assumptions: twice };
  const withoutFault = {
    ...change,
    network_assumptions: { ...network, duplicate: 0 },
    retry: { ...scenario.retry, max_attempts: 1 },
  };
  const crash = [{ crash: ['{leader}'] }];
  return compare(runner, runner.variant(crash, withFault), [runner.variant(crash, withoutFault)]);
}

/** Suggests idempotency keys or a longer deduplication window, if no run found another fix. */
function deduplicationRemedies(runner: VariantRunner, { run }: Comparison, longest: number) {
  const { retry } = run.scenario;
  const window = Math.max(longest, dedupWindowSeconds(run.scenario));
  const idempotency = { ...retry.idempotency, dedup_window_seconds: window };
  const longer = {
    text: `set retry.idempotency.dedup_window_seconds to ${window}, to cover all retries`,
    scenario: { ...run.scenario, retry: { ...retry, idempotency } },
  };
  const { entry } = runner;
  const keyed = withKeys({ scenario: run.scenario, entry, monitor: run.monitor });
  return (keyed.length > 0 ? keyed : [longer]).map(({ text, scenario }) => ({
    change: text,
    outcome: describeOutcome(runner.run(scenario)),
  }));
}
