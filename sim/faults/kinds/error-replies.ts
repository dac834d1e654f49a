/** Requests that fail while their connection lives. */
import { z } from 'zod';
import type { ErrorHit } from '../../engine/index.ts';
import { nodeRefs } from '../../support/values/index.ts';
import { endErrorReply, errorRuleName, performErrorReply } from '../effects/error-replies.ts';
import type { ErrorReplyFault } from '../fault.ts';
import { list } from '../format.ts';
import { during, form, type Aim, type Rows } from './row.ts';

const STATUSES = [503, 429, 502, 504] as const;
const REDIS_ERRORS = ['BUSY', 'OOM'] as const;
/** The commands of a pipeline arrive at one time, so only a skip reaches the later ones. */
const SKIPS = [0, 0, 0, 0, 0, 1, 1, 2];
/** One error lets the work go on with a part missing. More errors also hit its clean-up. */
const COUNTS = [1, 1, 2, undefined];

const schema = z
  .union([
    nodeRefs.describe('The servers.'),
    z.strictObject({
      nodes: nodeRefs.describe('The servers.'),
      http: z
        .literal(STATUSES)
        .optional()
        .describe('503 (the default) or 429 before the effect of a request; 502 or 504 after it.'),
      early: z
        .boolean()
        .optional()
        .describe('true: a 504 comes while the server still works, and ends the connection.'),
      redis: z
        .enum(REDIS_ERRORS)
        .optional()
        .describe('BUSY (the default) hits reads and writes; OOM hits writes that need memory.'),
      locks: z
        .boolean()
        .optional()
        .describe('true: Postgres also cancels pg_advisory_lock and pg_advisory_xact_lock.'),
      skip: z.int().min(0).optional().describe('How many requests pass first. Default 0.'),
      count: z.int().min(1).optional().describe('How many requests fail. Default: all.'),
    }),
  ])
  .describe('Requests to these HTTP, Redis or Postgres servers get errors.');

export const errorReplyKinds = {
  'error-reply': {
    title: 'requests to HTTP servers, Redis or Postgres get errors, and their connections live',
    ends: 'the servers answer as usual',
    family: 'messages',
    appliesTo: 'request',
    form: form(schema, 'nodes', (value) => {
      const given = 'nodes' in value ? value : { nodes: value };
      return { kind: 'error-reply', ...given } as ErrorReplyFault;
    }),
    write({ nodes, http, early, redis, locks, skip, count }) {
      const fields = Object.entries({ nodes, http, early, redis, locks, skip, count });
      const stated = fields.filter(([, value]) => value !== undefined);
      return { 'error-reply': Object.fromEntries(stated) };
    },
    perform: performErrorReply,
    text: ({ nodes, hit }) => (hit === undefined ? null : hitText(list(nodes), hit)),
    end: { perform: endErrorReply, text: () => null, spanOf: errorRuleName },
    aimed: { 'error-reply': (aim) => during(aim, variantAt(aim)) },
  },
} satisfies Partial<Rows>;

function variantAt({ node, variant }: Aim): ErrorReplyFault {
  let rest = variant;
  const next = <Choice>(choices: readonly Choice[]): Choice => {
    const choice = choices[rest % choices.length] as Choice;
    rest = Math.floor(rest / choices.length);
    return choice;
  };
  const answers = { http: next(STATUSES), redis: next(REDIS_ERRORS) };
  const skip = next(SKIPS);
  const count = next(COUNTS);
  const which = { ...(skip > 0 && { skip }), ...(count !== undefined && { count }) };
  // 502 covers the error that follows a finished request.
  const timing = answers.http === 504 && { early: true };
  return { kind: 'error-reply', nodes: [node], ...answers, ...timing, locks: true, ...which };
}

function hitText(server: string, { caller, answer, isEarly }: ErrorHit): string {
  if (isEarly)
    return `a gateway answers ${caller} with 504, while ${server} still works on the request`;
  switch (answer) {
    case 429:
    case 503:
      return `a gateway answers ${caller} with ${answer}, and ${server} never gets the request`;
    case 502:
    case 504:
      return `a gateway answers ${caller} with ${answer}, though ${server} has handled the request`;
    case 'BUSY':
      return `${server} is busy with a script, and refuses a command of ${caller}`;
    case 'OOM':
      return `${server} is out of memory, and refuses a command of ${caller}`;
    case 'cancel':
      return `${server} cancels a statement of ${caller}, which aborts its transaction`;
  }
}
