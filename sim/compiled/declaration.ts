/** A module's JSON declaration: the names of its messages, timers, roles and options. */
import { z } from 'zod';
import { InvalidModuleError } from './binary/index.ts';

/** Names appear in schedules, where a space or a # would end them. */
const word = z.string().regex(/^[A-Za-z][\w-]*$/, 'expected one word');
const words = z.array(word).refine((all) => new Set(all).size === all.length, 'a name is repeated');
const scalar = z.union([z.number(), z.boolean()]);

const schema = z.strictObject({
  messages: words.default(['Message']),
  timers: words.default(['timeout']),
  roles: words.default(['follower', 'candidate', 'leader']),
  options: z.record(word, scalar).default({}),
  consistency: z
    .enum(['linearizable', 'sequential', 'causal', 'eventual', 'nothing'])
    .default('linearizable'),
  fifo: z.boolean().default(false),
});

export type Declaration = z.output<typeof schema>;

/** Throws a `InvalidModuleError` that lists all problems. */
export function parseDeclaration(text: string): Declaration {
  let data: unknown;
  try {
    data = JSON.parse(text);
  } catch (error) {
    throw new InvalidModuleError(
      `the output of schism_declare is not JSON: ${(error as Error).message}`,
    );
  }
  const parsed = schema.safeParse(data);
  if (parsed.success) return parsed.data;
  const problems = parsed.error.issues.map(({ path, message }) => [...path, message].join(': '));
  throw new InvalidModuleError(`the output of schism_declare is invalid: ${problems.join('; ')}`);
}
