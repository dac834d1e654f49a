/** Turns an adapter's reply into an outcome, and rejects what is the adapter's own mistake. */
import { z } from 'zod';
import { ModuleError, type Completion, type Plain } from '../../../engine/index.ts';
import { completionOf } from '../clients.ts';
import { bodyText, shortened } from '../format.ts';
import { isAltered } from '../workloads/stores.ts';
import type { Body } from '../workloads/workload.ts';
import type { Test } from './test.ts';

const NOT_SUPPORTED = 10;
const MALFORMED_REQUEST = 12;
const LONGEST_TEXT = 200;

const envelope = z.object({
  body: z.looseObject({
    type: z.string(),
    in_reply_to: z.int(),
    text: z.string().catch(''),
    stack: z.string().catch(''),
    missing: z.array(z.string()).optional().catch(undefined),
  }),
});
type Reply = z.output<typeof envelope>['body'];

export function mistakeIn(test: Test, request: Body, why: string, stack = ''): ModuleError {
  const what = request.type === 'init' ? 'connect' : bodyText(request);
  return new ModuleError(test.source.placeOf(request.type, stack), `the adapter's ${what}`, why);
}

/** An error with its place in the adapter. Throws if it is a bug of the adapter. */
export function errorText(test: Test, request: Body, text: string, stack = ''): string {
  const first = shortened(text.split('\n')[0] ?? '', LONGEST_TEXT);
  if (test.source.hasBug(stack)) throw mistakeIn(test, request, first, stack);
  return `${first} (${test.source.placeOf(request.type, stack)})`;
}

/** `id`: the msg_id of the request. Throws a `ModuleError` for a mistake. */
export function outcomeOf(test: Test, request: Body, id: number, line: string): Completion {
  const reply = replyIn(line);
  const confirmation = `${request.type}_ok`;
  if (reply?.in_reply_to !== id || ![confirmation, 'error'].includes(reply.type)) {
    const example = JSON.stringify({ body: { type: confirmation, in_reply_to: id } });
    const expected = `expected a line such as ${example}, and logs on standard error`;
    throw mistakeIn(test, request, `it printed ${shortened(line, LONGEST_TEXT)}; ${expected}`);
  }
  if (reply.type === 'error') return outcomeOfError(test, request, reply);
  const { results } = test.kind;
  const result = Object.hasOwn(results, request.type) ? results[request.type] : null;
  if (!result) return { type: 'ok', value: { type: confirmation } };
  const parsed = result.shape.safeParse(reply[result.field]);
  const value = { type: confirmation, [result.field]: parsed.data as Plain };
  if (parsed.success && !(request.type === 'txn' && isAltered(request, value))) {
    return { type: 'ok', value };
  }
  const json = result.field in reply ? JSON.stringify(reply[result.field]) : `no "${result.field}"`;
  // A module marks what JSON cannot express, such as undefined.
  const got = shortened(json.replaceAll(/"<([\w -]+)>"/g, '$1'), LONGEST_TEXT);
  throw mistakeIn(test, request, `it returned ${got}; expected ${result.expected}`);
}

function replyIn(line: string): Reply | undefined {
  try {
    return envelope.safeParse(JSON.parse(line)).data?.body;
  } catch {
    return undefined;
  }
}

function outcomeOfError(test: Test, request: Body, reply: Reply): Completion {
  const { code, text, stack, missing = [request.type] } = reply;
  if (code === NOT_SUPPORTED) {
    const names = missing.map((name) =>
      test.config.commands.includes(name) ? `the command ${name}` : `the operation ${name}`,
    );
    const remedy = missing.includes('cas') ? '; without cas, give the workload cas: false' : '';
    throw mistakeIn(test, request, `it lacks ${names.join(' and ')}${remedy}`);
  }
  if (code === MALFORMED_REQUEST) {
    throw mistakeIn(test, request, text || 'it calls the request malformed', stack);
  }
  const body = { type: 'error', code: typeof code === 'number' ? code : null };
  const outcome = completionOf(body, request.type, test.workload);
  if (outcome.type === 'ok') return outcome;
  return { type: outcome.type, error: errorText(test, request, text || outcome.error, stack) };
}
