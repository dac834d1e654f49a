/** What a scenario may say of the overloaded server: options, invariants, mutants. */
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
      .describe('How long clients wait: the attempt_timeout_ms of their retries.'),
    recover_ms: milliseconds
      .default(2000)
      .describe('So long after the last fault answers come in time again.'),
  })
  .describe('Options of the server with a queue.');

export const overloadEntry: ProtocolEntry = {
  name: 'overload',
  description: 'A server with a queue, and clients that ask again when they have waited for long.',
  create: (mutants) => erase(mutatedOverload(mutants)),
  optionsSchema: overloadOptions,
  options(written) {
    const parsed = overloadOptions.parse(written);
    const { service_ms: serviceMs, patience_ms: patienceMs, recover_ms: recoverMs } = parsed;
    return Object.freeze({ serviceMs, patienceMs, recoverMs });
  },
  // Two clients of a search overload a slow server.
  searchOptions: (needs) =>
    needs.includes('overload') ? { service_ms: 100, patience_ms: 150 } : {},
  consistency: 'nothing',
  invariants: [liveness],
  mutants: overloadMutants.map((mutant) => mutantEntry('overload', mutant)),
};
