/** The schema of `lesson`: a question, a narration and exercises for a scenario. */
import { z } from 'zod';
import { condition } from './faults.ts';
import { duration, nodeRef, prose } from '../../support/values/index.ts';

export const beat = z
  .strictObject({
    when: condition.describe('The condition at which the beat is shown.'),
    say: z.string().describe('The text to show: two sentences at most. It may be empty.'),
    focus: z.array(nodeRef).optional().describe('The nodes to highlight.'),
    part: z
      .enum(['cluster', 'logs', 'lamps'])
      .optional()
      .describe('The part of the picture to outline, because the beat explains it.'),
    pause: z.boolean().default(false).describe('Whether playback stops at this beat.'),
    ask: z.boolean().optional().describe('Whether the question follows this beat.'),
    restored: z
      .boolean()
      .optional()
      .describe('From this beat on, the lesson shows the run without `mutants`, after `restore`.'),
  })
  .describe('One beat: a step of the narration.');

const attempt = z
  .strictObject({
    say: prose.describe('The change, phrased as a question that the run answers.'),
    replace: z.string().min(1).optional().describe('The text in this file to replace.'),
    by: z.string().optional().describe('The replacement text; needs `replace`.'),
    shows: prose.optional().describe('The explanation that is shown after the run.'),
  })
  .describe('A change to try. Without `replace`, the learner makes it by hand.');

const restore = z
  .strictObject({
    replace: z.string().min(1).describe('The text in this file to replace.'),
    by: z.string().describe('The replacement text.'),
  })
  .describe('A change for the restored run, if it takes more than removing the `mutants`.');

export const challenge = z
  .strictObject({
    say: prose.describe('The task, such as "Make two leaders in one term."'),
    mutant: prose.optional().describe('The broken rule. Default: none.'),
    goal: prose.describe('The safety invariant that a solution violates.'),
    max_actions: z.int().min(1).max(100).describe('The most actions that a solution may take.'),
    nodes: z.int().min(1).max(9).optional().describe('Default: as many as the scenario has.'),
    byzantine: z.int().min(0).default(0).describe('How many nodes the learner may make Byzantine.'),
    requests: z
      .array(prose)
      .min(1)
      .optional()
      .describe('The requests that the learner chooses from. Default: the learner types them.'),
    hint: prose.optional().describe('A hint for the challenge.'),
  })
  .describe('A task that the learner solves by hand, in a new live cluster.');

export const lesson = z
  .strictObject({
    title: prose.describe('The title in the list of lessons.'),
    summary: prose.optional().describe('One sentence for its card in the index.'),
    level: z.enum(['intro', 'core', 'deep']).describe('The difficulty.'),
    time: duration.optional().describe('How long a learner takes.'),
    needs: z.array(prose).default([]).describe('Lessons to take before this one.'),
    rule: prose
      .optional()
      .describe('The rule that the run breaks. The `answer` is that of a protocol that keeps it.'),
    restore: restore.optional(),
    question: prose
      .optional()
      .describe('Asked after the first beat with `ask`, or else at the start.'),
    choices: z.array(prose).min(2).optional().describe('Answers to choose from.'),
    answer: z
      .int()
      .min(1)
      .optional()
      .describe('Which choice is right, counted from 1; needs `choices`.'),
    hint: prose.optional().describe('A hint for the question.'),
    diagram: z.boolean().optional().describe('Whether the message diagram stands beside the ring.'),
    hide: z
      .array(z.enum(['lamps', 'entries', 'indexes']))
      .optional()
      .describe('Parts to leave out: the lamps until their beat, the logs, or match and next.'),
    beats: z.array(beat).default([]).describe('The narration, in order.'),
    try: z
      .array(attempt)
      .default([])
      .describe('Changes for the learner to make, each with a different outcome.'),
    challenge: challenge.optional(),
    source: z.array(prose).default([]).describe('The papers and chapters it is based on.'),
  })
  .describe('How to teach with this scenario.');

export type BeatConfig = z.output<typeof beat>;
