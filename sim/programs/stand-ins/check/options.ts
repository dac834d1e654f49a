/** Words the mistakes in the options of a stand-in, as those of a scenario file are worded. */
import type { ZodType } from 'zod';
import { shapeProblems } from '../../../scenario/index.ts';

/** One message with all problems and their places, for options that the schema has refused. */
export function optionsMessage(name: string, schema: ZodType, options: unknown): string {
  const problems = shapeProblems(schema, options).map(({ path, message }) =>
    path.length === 0 ? message : `${path.join('.')}: ${message}`,
  );
  return [`options of ${name}:`, ...problems].join(problems.length === 1 ? ' ' : '\n  ');
}
