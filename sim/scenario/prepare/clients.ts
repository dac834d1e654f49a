/** Converts a scenario's workload and retry settings to the engine's client configuration. */
import type { ClientProtocol, ClientsConfig, HistorySink, Plain } from '../../engine/index.ts';
import { createWorkload } from '../../history/index.ts';
import type { ArrivalsConfig, OperationsConfig as Operations } from '../../history/index.ts';
import type { Scenario } from '../schema/scenario.ts';
import { inFull, type OperationsConfig, type WorkloadConfig } from '../schema/clients.ts';

/** Null when there are none. */
export function clientsOf(
  scenario: Scenario,
  client: ClientProtocol,
  history: HistorySink | null,
): ClientsConfig | null {
  const { workload } = scenario;
  if (workload === undefined || workload.clients === 0) return null;
  const { final_reads: final } = workload;
  return {
    count: workload.clients,
    protocol: client,
    options: clientOptions(scenario),
    workload: createWorkload({
      clients: workload.clients,
      operations: operationsOf(inFull(workload.operations)),
      arrivals: arrivalsOf(workload.arrivals),
      limit: workload.limit ?? null,
      updates: workload.updates ?? null,
      ...(final && { finalReads: { fromUs: final.from, spreadUs: final.spread } }),
    }),
    history,
  };
}

/** The options of every client: `ClientOptions` in protocols/common/client.ts. */
function clientOptions(scenario: Scenario): Plain {
  const { retry, network_assumptions: network } = scenario;
  return {
    requestTimeoutMs: attemptTimeoutMs(scenario),
    retry: {
      maxAttempts: retry.max_attempts,
      initialDelayMs: retry.initial_delay_ms,
      maxDelayMs: retry.max_delay_ms,
      multiplier: retry.multiplier,
      jitterFactor: retry.jitter_factor,
      retryOn: retry.retry_on,
      abortOn: retry.abort_on,
    },
    requestsMayDuplicate: network.duplicate > 0 || duplicatesRequests(scenario),
    ...(retry.avoid_ms !== undefined && { avoidMs: retry.avoid_ms }),
  };
}

type Retrying = Pick<Scenario, 'retry' | 'network_assumptions'>;

export function attemptTimeoutMs(scenario: Retrying): number {
  return scenario.retry.attempt_timeout_ms ?? defaultAttemptMs(largestLatencyMs(scenario));
}

export function defaultAttemptMs(latencyMs: number): number {
  return Math.max(1000, 20 * latencyMs);
}

/** The worst-case duration of all attempts of one operation. */
export function longestRetrySeconds(scenario: Retrying): number {
  const { max_attempts: attempts, initial_delay_ms: first, max_delay_ms: most } = scenario.retry;
  const { multiplier, jitter_factor: jitter } = scenario.retry;
  let totalMs = attempts * attemptTimeoutMs(scenario);
  let delayMs = first;
  for (let attempt = 1; attempt < attempts; attempt++) {
    totalMs += Math.min(most, delayMs) * (1 + jitter);
    delayMs = Math.min(most, delayMs * multiplier);
  }
  return Math.ceil(totalMs / 1000);
}

const USUAL_WINDOW_SECONDS = 300;
/** A fault may hold the last attempt back, so a session outlasts the retries by this factor. */
const WINDOW_PER_RETRIES = 5;

export function dedupWindowSeconds(scenario: Retrying): number {
  const stated = scenario.retry.idempotency.dedup_window_seconds;
  return (
    stated ?? Math.max(USUAL_WINDOW_SECONDS, WINDOW_PER_RETRIES * longestRetrySeconds(scenario))
  );
}

/** Whether a fault or a step of the schedule may duplicate a request. */
function duplicatesRequests({ faults, schedule }: Scenario): boolean {
  const doubles = (entry: object) => 'duplicate' in entry || 'replay-old' in entry;
  return (
    faults.some(doubles) ||
    schedule.some((step) =>
      typeof step === 'string' ? step.trim().startsWith('duplicate') : doubles(step),
    )
  );
}

/** The largest median one-way latency of any link, rounded up to whole milliseconds. */
export function largestLatencyMs({
  network_assumptions: network,
}: Pick<Scenario, 'network_assumptions'>): number {
  const rows = Object.values(network.region_latency_ms ?? {});
  return Math.ceil(Math.max(network.latency_ms, ...rows.flatMap((row) => Object.values(row))));
}

function operationsOf(config: OperationsConfig): Operations {
  const readPercent = percent(config.reads);
  switch (config.kind) {
    case 'register': {
      const { kind, cas, values } = config;
      return { kind, readPercent, casPercent: percent(cas), distinctValues: values ?? null };
    }
    case 'map': {
      const { kind, cas, values, deletes } = config;
      const casPercent = percent(cas);
      const writes = {
        casPercent,
        distinctValues: values ?? null,
        deletePercent: percent(deletes),
      };
      return { kind, readPercent, ...writes, ...keyChoice(config) };
    }
    case 'append':
      return {
        kind: config.kind,
        readPercent,
        putPercent: percent(config.puts),
        ...keyChoice(config),
      };
    case 'counter':
      return { kind: config.kind, readPercent, maxStep: config.max_step, ...keyChoice(config) };
    case 'list-append': {
      const { kind, keys, max_steps: maxSteps, renew_after: renewAfter } = config;
      return { kind, readPercent, keys, maxSteps, renewAfter };
    }
    case 'bank': {
      const { kind, accounts, opening, max_amount: maxAmount } = config;
      return { kind, readPercent, accounts, opening, maxAmount };
    }
  }
}

function keyChoice(config: { keys: number; hot_keys: number; hot: number }) {
  return { keys: config.keys, hotKeys: config.hot_keys, hotPercent: percent(config.hot) };
}

function arrivalsOf(config: WorkloadConfig['arrivals']): ArrivalsConfig {
  if (config.kind !== 'closed')
    return { kind: config.kind, perSecond: config.per_second, isShared: config.queue === 'shared' };
  const { kind, pause_min: least, pause_max: most } = config;
  return { kind, pauseMinMs: least / 1000, pauseMaxMs: Math.max(least, most) / 1000 };
}

function percent(share: number): number {
  return Math.round(share * 100);
}
