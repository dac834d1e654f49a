/** Registers sagas for scenarios: their options, invariants and mutants. */
import { z } from 'zod';
import { sagaInvariants } from './invariants.ts';
import { mutatedSaga, sagaMutants } from './mutants.ts';
import { defaultOptions, type SagaOptions } from './state.ts';
import { erase, merged } from '../../../sim/engine/index.ts';
import type { ClusterFacts, ProtocolEntry } from '../../../sim/scenario/index.ts';
import { mutantEntry } from '../../common/entry.ts';
import { homeOptions, homesOf, nameProblems } from '../entry-options.ts';

const optionsSchema = z
  .strictObject({
    ...homeOptions,
    capacity: z
      .int()
      .min(1)
      .optional()
      .describe('The maximum length of a list. An append beyond it fails. Default: 1000.'),
    resend_ms: z
      .number()
      .positive()
      .max(3_600_000)
      .optional()
      .describe('How long the orchestrator waits before it resends an unanswered step.'),
  })
  .describe('Saga options.');

export const sagaEntry: ProtocolEntry = {
  name: 'saga',
  description: 'Steps that commit one by one, and are compensated if a later one fails.',
  create: (mutants) => erase(mutatedSaga(mutants)),
  optionsSchema,
  options,
  optionProblems: nameProblems,
  consistency: 'nothing',
  invariants: sagaInvariants,
  operations: 'list-append',
  mutants: sagaMutants.map((mutant) => mutantEntry('saga', mutant)),
  searchOptions: (needs) => (needs.includes('failures') ? { capacity: 1 } : {}),
};

function options(
  writtenOptions: Readonly<Record<string, unknown>>,
  { latencyMs, syncMs, deduplicate }: ClusterFacts,
): SagaOptions {
  const written: z.output<typeof optionsSchema> = optionsSchema.parse(writtenOptions);
  const answerMs = 2 * (latencyMs + syncMs);
  return Object.freeze(
    merged(homesOf(written), {
      capacity: written.capacity ?? defaultOptions.capacity,
      resendMs: written.resend_ms ?? Math.max(defaultOptions.resendMs, Math.ceil(3 * answerMs)),
      deduplicate,
    }),
  );
}
