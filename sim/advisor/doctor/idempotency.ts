/** Idempotency guaranteed? By counting effects where requests come twice and leaders crash. */
import { PROGRAMS, workloadConfig } from '../../scenario/index.ts';
import type { operationKinds, Scenario } from '../../scenario/index.ts';
import { evidenceOf, remediesOf } from './blame.ts';
import { withKeys } from './changes.ts';
import { compare, type Comparison } from './comparison.ts';
import { finding, read, type Evidence, type Finding } from './finding.ts';
import { outcomeOf, type Patient } from './patient.ts';

const QUESTION = 'Idempotency guaranteed?';
const EXACTLY_ONCE = 'history/exactly-once';

export function idempotency(patient: Patient): Finding {
  const { scenario } = patient;
  if (!patient.hasClients || scenario.protocol === PROGRAMS) {
    const text =
      scenario.protocol === PROGRAMS
        ? 'the clients are programs of your own: a rule about what they show can say it'
        : `${scenario.protocol} has no clients`;
    return finding('idempotency', QUESTION, 'does not apply', [read(text)]);
  }
  const { required, key_format: format, dedup_window_seconds: window } = scenario.retry.idempotency;
  const longest = longestRetrySeconds(scenario);
  const evidence: Evidence[] = [
    read(
      required
        ? `a retry carries its key, ${format}, remembered for ${window} s`
        : 'idempotency.required is false: a retry is a new request',
    ),
    read(`a client may go on trying for ${longest} s`),
  ];
  const { operations } = patient.entry;
  const kind = operations === 'list-append' ? operations : 'counter';
  const plain = operations === 'map' ? operations : 'register';
  const counted = doubled(patient, kind);
  const isCounted = counted.run.measured.updates > 0;
  const comparison = isCounted ? counted : doubled(patient, plain);
  evidence.push(
    ...evidenceOf(
      comparison,
      `${isCounted ? kind : plain} operations, one message in ten twice, one in twenty lost, ` +
        (comparison.run.watch.isLed ? 'and a crash of the leader' : 'and no leader to crash'),
      'with every request sent once',
    ),
  );
  const { run, result } = comparison;
  if (result === 'harmful' || !required || longest > window) {
    const remedies = remediesOf(patient, comparison);
    if (remedies.length === 0) remedies.push(...rememberedLonger(patient, comparison, longest));
    return finding('idempotency', QUESTION, 'no', evidence, remedies);
  }
  const once = run.measured.verdicts.find(({ id }) => id === EXACTLY_ONCE);
  // Of a register no effect can be counted; its checker sees a value that comes back.
  const isTested =
    result === 'harmless' && run.measured.updates > 0 && (!isCounted || once?.outcome === 'holds');
  return finding('idempotency', QUESTION, isTested ? 'yes' : 'unknown', evidence);
}

/** With doubled messages and retries; its control has the same losses and the same crash. */
function doubled(patient: Patient, kind: (typeof operationKinds)[number]): Comparison {
  const { scenario, entry } = patient;
  const clients = Math.max(2, Math.min(5, scenario.workload?.clients ?? 3));
  const own = scenario.invariants ?? entry.invariants.map(({ id }) => id);
  const { duplicate, loss } = scenario.network_assumptions;
  const network = { ...patient.calmNetwork, loss: Math.max(loss, 0.05) };
  const change = {
    workload: workloadConfig.parse({ clients, operations: kind }),
    ...(kind === 'counter' || kind === 'list-append'
      ? { invariants: [...new Set([...own, EXACTLY_ONCE])] }
      : {}),
  };
  const twice = { ...network, duplicate: Math.max(duplicate, 0.1) };
  const withFault = { ...change, network_assumptions: twice };
  const withoutFault = {
    ...change,
    network_assumptions: { ...network, duplicate: 0 },
    retry: { ...scenario.retry, max_attempts: 1 },
  };
  const crash = [{ crash: ['{leader}'] }];
  return compare(patient, patient.variant(crash, withFault), [
    patient.variant(crash, withoutFault),
  ]);
}

/** Keys, or a longer memory for them, where no run has shown what their lack does. */
function rememberedLonger(patient: Patient, { run }: Comparison, longest: number) {
  const { retry } = run.scenario;
  const window = Math.max(longest, retry.idempotency.dedup_window_seconds);
  const idempotency = { ...retry.idempotency, dedup_window_seconds: window };
  const longer = {
    text: `set retry.idempotency.dedup_window_seconds to ${window}: as long as a client may try`,
    scenario: { ...run.scenario, retry: { ...retry, idempotency } },
  };
  const { entry } = patient;
  const keyed = withKeys({ scenario: run.scenario, entry, watch: run.watch });
  return (keyed.length > 0 ? keyed : [longer]).map(({ text, scenario }) => ({
    change: text,
    outcome: outcomeOf(patient.run(scenario)),
  }));
}

/** All attempts of an operation, their delays at their longest. */
function longestRetrySeconds({ retry }: Scenario): number {
  const { max_attempts: attempts, initial_delay_ms: first, max_delay_ms: most } = retry;
  const { multiplier, jitter_factor: jitter, attempt_timeout_ms: timeout = 1000 } = retry;
  let totalMs = attempts * timeout;
  let delayMs = first;
  for (let attempt = 1; attempt < attempts; attempt++) {
    totalMs += Math.min(most, delayMs) * (1 + jitter);
    delayMs *= multiplier;
  }
  return Math.ceil(totalMs / 1000);
}
