/** The options of Raft that cannot work, and those that make no sense. */
import { nodeName } from '../../sim/engine/index.ts';
import type { ClusterFacts, OptionProblem, Timeout } from '../../sim/scenario/index.ts';
import { optionsSchema, resolvedOptions, type Written } from './entry-options.ts';
import { roundTripMsOf, type RaftOptions } from './options.ts';

/** A timer is rounded to microseconds. One of 0 that restarts itself keeps time from passing. */
const isInstant = (ms: number): boolean => Math.round(ms * 1000) === 0;

export function optionProblems(
  writtenOptions: Readonly<Record<string, unknown>>,
  count: number,
): OptionProblem[] {
  const written: Written = optionsSchema.parse(writtenOptions);
  const { members = [], priorities = {}, heartbeat_ms: heartbeatMs = Infinity } = written;
  const [, mostMs = Infinity] = written.election_timeout_ms ?? [];
  const nodes = Array.from({ length: count }, (_, i) => nodeName(i));
  const unknown = (option: string, name: string): OptionProblem[] =>
    nodes.includes(name) ? [] : [{ option, message: `there is no node ${name}` }];
  const instant = (option: string, ms: number): OptionProblem[] =>
    isInstant(ms) ? [{ option, message: 'expected at least 0.001 ms, or no time would pass' }] : [];
  const twice = members.filter((name, i) => members.indexOf(name) < i);
  return [
    ...members.flatMap((name) => unknown('members', name)),
    ...Object.keys(priorities).flatMap((name) => unknown('priorities', name)),
    ...instant('election_timeout_ms', mostMs),
    ...instant('heartbeat_ms', heartbeatMs),
    ...twice.map((name) => ({ option: 'members', message: `${name} is listed twice` })),
  ];
}

export function optionWarnings(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): OptionProblem[] {
  const written: Written = optionsSchema.parse(writtenOptions);
  const options = resolvedOptions(written, facts);
  return [
    ...(facts.nodes > 1 ? timingWarnings(options, facts) : []),
    ...leaseWarnings(options),
    ...unusedOptions(options),
  ];
}

export function timeouts(
  writtenOptions: Readonly<Record<string, unknown>>,
  facts: ClusterFacts,
): Timeout[] {
  const options = resolvedOptions(writtenOptions, facts);
  const election = {
    option: 'election_timeout_ms',
    isStated: 'election_timeout_ms' in writtenOptions,
    leastMs: options.electionTimeoutMinMs,
    mostMs: options.electionTimeoutMaxMs,
    neededMs: roundTripMsOf(facts.nodes === 1 ? 0 : facts.latencyMs, facts.syncMs),
    precedesLeader: true,
  };
  return [election];
}

function timingWarnings(options: RaftOptions, { latencyMs }: ClusterFacts): OptionProblem[] {
  const { electionTimeoutMinMs: leastMs, electionTimeoutMaxMs: mostMs, heartbeatMs } = options;
  const found: OptionProblem[] = [];
  if (mostMs <= 2 * latencyMs) {
    const message = `candidates time out before a vote can arrive; use more than ${2 * latencyMs}`;
    found.push({ option: 'election_timeout_ms', message });
  } else if (leastMs === mostMs) {
    const message = 'servers time out together, so votes may split forever; use a range';
    found.push({ option: 'election_timeout_ms', message });
  }
  if (heartbeatMs >= leastMs) {
    const message = `followers time out between two heartbeats; ${belowTimeout(options)}`;
    found.push({ option: 'heartbeat_ms', message });
  }
  return found;
}

function leaseWarnings(options: RaftOptions): OptionProblem[] {
  const { reads, clockBoundMs, electionTimeoutMinMs: leastMs } = options;
  if (reads !== 'lease' || clockBoundMs < leastMs) return [];
  const message = `leases have no duration; ${belowTimeout(options)}`;
  return [{ option: 'clock_bound_ms', message }];
}

function belowTimeout({ electionTimeoutMinMs }: RaftOptions): string {
  return `use less than the minimum election timeout (${electionTimeoutMinMs})`;
}

function unusedOptions(options: RaftOptions): OptionProblem[] {
  if (options.maxInflightBytes === 0 || options.maxInflight > 0) return [];
  const message = 'it has no effect without flow control; set max_inflight too';
  return [{ option: 'max_inflight_bytes', message }];
}
