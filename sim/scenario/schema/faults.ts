/** The schema of the fault timeline (`faults`). */
import { z } from 'zod';
import { besideFields, faultKinds, writableKinds, type WritableKind } from '../../faults/index.ts';
import { conditionForms, conditionProblem, parseCondition } from './condition.ts';
import { duration, pause } from '../../support/values/index.ts';

/** The kinds of fault as optional fields of an entry; the checks demand exactly one. */
type FaultFields = {
  [K in WritableKind]: z.ZodOptional<(typeof faultKinds)[K]['form']['schema']>;
};
export const faultFields = Object.fromEntries(
  writableKinds.map((kind) => [kind, faultKinds[kind].form.schema.optional()]),
) as FaultFields;

export const condition = z
  .string()
  .refine((text) => typeof parseCondition(text) !== 'string', {
    error: ({ input }) => conditionProblem(String(input)),
  })
  .meta({
    id: 'Condition',
    description:
      'A condition to wait for, checked after every event. leader elected [in nodes]: one of ' +
      'them leads an epoch that had no leader before; decided N [in nodes]: a node knows that ' +
      'positions up to N are decided; epoch N: a node has reached it; converged: the logs of ' +
      'all nodes that are up are equal, decided and not empty; event N: N events have ' +
      'happened. Write the nodes without brackets inside { … }.',
    examples: [...conditionForms],
  });

export const timelineEntry = z
  .strictObject({
    at: pause.optional().describe('When it happens, from the beginning of the run: 1s.'),
    when: condition.optional(),
    after: pause
      .optional()
      .describe('With `when`: the delay after the condition first holds. Default: none.'),
    for: duration
      .optional()
      .describe('How long the fault lasts. Default: until it is healed or the run ends.'),
    ...besideFields,
    ...faultFields,
  })
  .meta({
    description: 'One fault: `at` or `when`, and exactly one kind of fault.',
    oneOf: [{ required: ['at'] }, { required: ['when'] }],
    minProperties: 2,
  });

export type TimelineEntryConfig = z.output<typeof timelineEntry>;
