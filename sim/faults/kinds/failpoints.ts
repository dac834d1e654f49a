/** Faults at single file calls of programs. */
import { z } from 'zod';
import { fileCallNames } from '../../engine/index.ts';
import { duration, formatDuration, nodeRefs } from '../../support/values/index.ts';
import { performFailpoint } from '../effects/failpoints.ts';
import { list, ms } from '../format.ts';
import { form, type Rows } from './row.ts';

const schema = z
  .strictObject({
    nodes: nodeRefs,
    before: z.enum(fileCallNames).describe('The kind of call.'),
    file: z
      .string()
      .regex(/^[/*]/, 'expected an absolute path, or a pattern such as "*/meta.json"')
      .default('*')
      .describe('Its absolute path, in which * stands for any text. Default: any file.'),
    nth: z.int().min(1).default(1).describe('Which of these calls, from now on. Default 1.'),
    effect: z
      .enum(['kill', 'crash', 'stall', 'fail'])
      .describe(
        'kill, crash: the call does not happen, and the node is down for the time of `for`; ' +
          'stall: the call takes that long; fail: it fails with EIO.',
      ),
    within: duration
      .optional()
      .describe('How long it waits. Default: a run in which the call never comes is inconclusive.'),
  })
  .describe('Waits for a file call of these programs, and injects a fault there.');

export const failpointKinds = {
  failpoint: {
    title: 'a program is killed or loses power before a file call, or that call stalls or fails',
    ends: 'the program restarts, or the call goes on',
    family: 'disks',
    appliesTo: 'file call',
    form: form(schema, 'nodes', ({ within, ...value }) => ({
      kind: 'failpoint',
      ...value,
      ...(within !== undefined && { withinUs: within }),
    })),
    write: ({ nodes, before, file, nth, effect, withinUs }) => {
      const within = withinUs !== undefined && { within: formatDuration(withinUs) };
      return { failpoint: { nodes, before, file, ...(nth > 1 && { nth }), effect, ...within } };
    },
    perform: performFailpoint,
    text({ nodes, before, hit, effect, forUs = 0 }) {
      const what = effect === 'stall' ? `waits ${ms(forUs)} for its disk` : 'gets EIO';
      return hit === undefined ? null : `${list(nodes)} ${what} when it ${before}s ${hit}`;
    },
    // The process times the stall itself. This event tells the checks of progress that it is over.
    end: { perform() {}, text: ({ nodes }) => `the disk of ${list(nodes)} responds again` },
  },
} satisfies Partial<Rows>;
