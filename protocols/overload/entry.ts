/** Registers the overloaded server for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { liveness } from './invariants.ts';
import { mutatedOverload, overloadMutants } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import { milliseconds } from '../../sim/scenario/index.ts';
import type { ClusterFacts, OptionProblem, ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';

const overloadOptions = z
  .strictObject({
    service_ms: milliseconds.default(10).describe('How long a request takes.'),
    patience_ms: milliseconds
      .default(1000)
      .describe('The client timeout. Set it to the attempt_timeout_ms of retry.'),
    recover_ms: milliseconds
      .default(2000)
      .describe('Answers must be on time again this long after the last fault.'),
  })
  .describe('Options of the queueing server.');

export const overloadEntry: ProtocolEntry = {
  name: 'overload',
  description: 'A server with a queue, and clients that retry after a timeout.',
  create: (mutants) => erase(mutatedOverload(mutants)),
  tolerates: TOLERANCES,
  optionsSchema: overloadOptions,
  options(written, { latencyMs }) {
    const parsed = overloadOptions.parse(written);
    const { service_ms: serviceMs, patience_ms: patienceMs, recover_ms: recoverMs } = parsed;
    return Object.freeze({ serviceMs, patienceMs, recoverMs, roundTripMs: 2 * latencyMs });
  },
  optionWarnings: whyNeverOnTime,
  // These values let the two clients of a search overload the server.
  searchOptions(needs) {
    if (needs.includes('full-queue')) return { service_ms: 100, patience_ms: 185 };
    return needs.includes('overload') ? { service_ms: 100, patience_ms: 150 } : {};
  },
  consistency: 'nothing',
  invariants: [liveness],
  promises: (written, facts) => ({
    // It stores nothing.
    waived: ['history/exactly-once'],
    progress: whyNeverOnTime(written, facts).length === 0,
  }),
  mutants: overloadMutants.map((mutant) => mutantEntry('overload', mutant)),
};

/** The options with which even a server without a queue can miss its deadline. */
function whyNeverOnTime(
  written: Readonly<Record<string, unknown>>,
  { latencyMs }: ClusterFacts,
): OptionProblem[] {
  const parsed = overloadOptions.parse(written);
  const { service_ms: serviceMs, patience_ms: patienceMs, recover_ms: recoverMs } = parsed;
  const answerMs = serviceMs + 2 * latencyMs;
  const problems: OptionProblem[] = [];
  if (answerMs >= patienceMs) {
    const message =
      `an answer takes ${answerMs} ms with the network, but clients wait ${patienceMs} ms; ` +
      'lower service_ms or raise patience_ms';
    problems.push({ option: 'service_ms' in written ? 'service_ms' : 'patience_ms', message });
  }
  if (recoverMs <= serviceMs) {
    const message = `a request that a fault has delayed may take ${serviceMs} ms more; raise it`;
    problems.push({ option: 'recover_ms', message });
  }
  return problems;
}
