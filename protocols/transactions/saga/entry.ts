/** Registers sagas for scenarios: their options, invariants and mutants. */
import { z } from 'zod';
import { sagaInvariants } from './invariants/index.ts';
import { sagaProgress } from '../invariants/progress/saga.ts';
import { mutatedSaga, sagaMutants } from './mutants.ts';
import { defaultOptions, type SagaOptions } from './state.ts';
import { erase, merged } from '../../../sim/engine/index.ts';
import { TOLERANCES } from '../../../sim/faults/index.ts';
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

/** No workload has a write that may be compensated. These fail at the append to their own write. */
const writes = [1, 2].map((value) => ({
  type: 'txn',
  ops: `w:x:${value},w:y:${value},append:y:0`,
}));

/** The second replaces the list of the first, and then fails in the same way. */
const clears = ['append:x:1', 'w:x,append:x:2,w:y:1,append:y:0'].map((ops) => ({
  type: 'txn',
  ops,
}));

export const sagaEntry: ProtocolEntry = {
  name: 'saga',
  description: 'Steps that commit one by one, and are compensated if a later one fails.',
  create: (mutants) => erase(mutatedSaga(mutants)),
  tolerates: TOLERANCES,
  optionsSchema,
  options,
  optionProblems: nameProblems,
  consistency: 'nothing',
  promises: (_written, { deduplicate }) => ({
    // Without deduplication, a retry starts a second saga.
    atRisk: deduplicate ? [] : ['saga/steps-once'],
    kept: [sagaProgress.id],
  }),
  invariants: sagaInvariants,
  unpromised: [sagaProgress],
  operations: 'list-append',
  mutants: sagaMutants.map((mutant) => mutantEntry('saga', mutant)),
  searchOptions: (needs) => (needs.includes('failures') ? { capacity: 1 } : {}),
  searchRequests: (_written, _nodes, mutants) => [
    ...(isNeeded('writes', mutants) ? writes : []),
    ...(isNeeded('clears', mutants) ? clears : []),
  ],
};

function isNeeded(need: string, mutants: readonly string[]): boolean {
  return sagaMutants.some(({ id, needs }) => mutants.includes(id) && needs.includes(need));
}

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
