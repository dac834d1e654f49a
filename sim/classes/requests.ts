/** Reads the module's `searchRequests`: the commands that a search submits beside `put`. */
import { z } from 'zod';
import type { NodeId } from '../engine/index.ts';
import { requestField } from '../support/values/index.ts';
import type { ClassCode } from './code.ts';
import { mistake } from './errors.ts';

const NAME = 'searchRequests';
const command = z
  .object({ type: z.string().min(1) })
  .catchall(requestField)
  .refine((one) => !('node' in one), 'a schedule uses `node` for the receiver; rename that field');

export type SearchRequest = z.output<typeof command>;

/** Throws unless a schedule can store each command. */
export function requestsOf(
  code: ClassCode,
  list: unknown,
  options: object,
  nodes: readonly NodeId[],
): SearchRequest[] {
  if (typeof list !== 'function') {
    throw mistake(code, NAME, "expected a function, such as () => [{ type: 'compact' }]");
  }
  let listed: unknown;
  try {
    listed = list(options, [...nodes]);
  } catch (error) {
    throw mistake(code, NAME, String(error));
  }
  const { data, error } = z.array(command).safeParse(listed);
  if (data === undefined) {
    const problems = error.issues.map(
      ({ path, message }) => `${z.core.toDotPath(['result', ...path])}: ${message}`,
    );
    throw mistake(code, NAME, problems.join('; '));
  }
  return data;
}
