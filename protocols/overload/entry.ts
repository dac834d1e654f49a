/** Registers the overloaded server for scenarios: its options, invariants and mutants. */
import { z } from 'zod';
import { liveness } from './invariants.ts';
import { mutatedOverload, overloadMutants } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import { milliseconds, type ProtocolEntry } from '../../sim/scenario/index.ts';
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
  optionsSchema: overloadOptions,
  options(written) {
    const parsed = overloadOptions.parse(written);
    const { service_ms: serviceMs, patience_ms: patienceMs, recover_ms: recoverMs } = parsed;
    return Object.freeze({ serviceMs, patienceMs, recoverMs });
  },
  // These values let the two clients of a search overload the server.
  searchOptions: (needs) =>
    needs.includes('overload') ? { service_ms: 100, patience_ms: 150 } : {},
  consistency: 'nothing',
  invariants: [liveness],
  mutants: overloadMutants.map((mutant) => mutantEntry('overload', mutant)),
};
