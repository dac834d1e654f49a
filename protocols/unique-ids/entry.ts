/** Registers unique ids for scenarios: the invariants and mutants. */
import { z } from 'zod';
import { alwaysIssues, uniqueness } from './invariants.ts';
import { idMutants, mutatedUniqueIds } from './mutants.ts';
import { erase } from '../../sim/engine/index.ts';
import { TOLERANCES } from '../../sim/faults/index.ts';
import type { ProtocolEntry } from '../../sim/scenario/index.ts';
import { mutantEntry } from '../common/entry.ts';

export const uniqueIdsEntry: ProtocolEntry = {
  name: 'unique-ids',
  description: 'Identifiers made of time, node and counter, without coordination (Snowflake).',
  create: (mutants) => erase(mutatedUniqueIds(mutants)),
  tolerates: TOLERANCES,
  optionsSchema: z.strictObject({}).describe('This protocol has no options.'),
  options: () => Object.freeze({}),
  consistency: 'nothing',
  invariants: [uniqueness],
  unpromised: [alwaysIssues],
  // It answers every command with an id.
  promises: () => ({ waived: ['history/exactly-once'], kept: [alwaysIssues.id] }),
  mutants: idMutants.map((mutant) => mutantEntry('unique-ids', mutant)),
};
