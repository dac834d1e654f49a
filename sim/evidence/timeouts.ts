/** The timeouts that do not suit the network or the duration. */
import { hasFact, namesIn, type Tally } from '../engine/index.ts';
import { catalogue } from '../load/registry/index.ts';
import { reason, type Reason, type TestFeatures, type TimeoutData } from '../reasons/index.ts';
import { attemptTimeoutMs, factsOf, LATENCIES_PER_OPERATION } from '../scenario/index.ts';
import type { Scenario, Timeout } from '../scenario/index.ts';

type TimeoutCauses = Pick<TestFeatures, 'shortTimeout' | 'longTimeout' | 'longDefaultTimeout'>;

const NO_CAUSE: TimeoutCauses = {
  shortTimeout: false,
  longTimeout: false,
  longDefaultTimeout: false,
};

/** The timeout that explains why these runs served no client, if one does. */
export function timeoutCauses(scenario: Scenario, tally: Readonly<Tally>): TimeoutCauses {
  const hasClients = (scenario.workload?.clients ?? 0) > 0;
  const isServed = hasClients
    ? hasFact(tally, 'operation', 'ok')
    : namesIn(tally, 'decided-up-to').length > 0;
  if (isServed || scenario.programs !== undefined) return NO_CAUSE;
  const timeouts = timeoutsOf(scenario);
  // A search fires timers early, and chooses how long its runs are.
  const long = tally.searched ? undefined : timeouts.find((one) => outlasts(one, scenario));
  if (long?.isStated === true) return { ...NO_CAUSE, longTimeout: dataOf(long) };
  if (long !== undefined) return { ...NO_CAUSE, longDefaultTimeout: dataOf(long) };
  // This comes second, because raising a timeout cannot help a run that ends before it.
  const short = timeouts.find(isTooShort);
  if (short !== undefined) return { ...NO_CAUSE, shortTimeout: dataOf(short) };
  return { ...NO_CAUSE, shortTimeout: hasClients && impatienceOf(scenario) };
}

/** `doubted`: the options that have a warning already. An embedded option has that of its group. */
export function shortTimeoutWarnings(scenario: Scenario, doubted: readonly string[]): Reason[] {
  const short = timeoutsOf(scenario).find(isTooShort);
  if (short === undefined || doubted.includes(short.option.replace(/\..*/, ''))) return [];
  return [reason('timeout-too-short', dataOf(short))];
}

function timeoutsOf(scenario: Scenario): readonly Timeout[] {
  const entry = catalogue.protocols.get(scenario.protocol);
  return entry?.timeouts?.(scenario.options, factsOf(scenario)) ?? [];
}

function isTooShort({ leastMs, neededMs }: Timeout): boolean {
  return neededMs > 0 && leastMs <= neededMs;
}

/** Whether the run may be over before its first election is. */
function outlasts({ precedesLeader, mostMs, neededMs }: Timeout, { duration }: Scenario): boolean {
  return precedesLeader && 1000 * (mostMs + neededMs) >= duration;
}

function dataOf({ option, leastMs, mostMs, neededMs }: Timeout): TimeoutData {
  return { timeout: `options.${option}`, leastMs, mostMs, neededMs };
}

/** A client accepts the answer to an earlier attempt, so it must give up before any can arrive. */
function impatienceOf(scenario: Scenario): TimeoutData | false {
  const attemptMs = attemptTimeoutMs(scenario);
  const neededMs = LATENCIES_PER_OPERATION * factsOf(scenario).latencyMs;
  if (scenario.retry.max_attempts * attemptMs > neededMs) return false;
  return { timeout: 'retry.attempt_timeout_ms', leastMs: attemptMs, mostMs: attemptMs, neededMs };
}
