/** In the options of `simulate`, `db: postgres()` is short for `db: { run: postgres() }`. */
import { z } from 'zod';

const withPrograms = z.looseObject({ programs: z.record(z.string(), z.unknown()) });
const bareStandIn = z.looseObject({ standIn: z.string(), options: z.unknown() });

/** Options of any other shape are returned unchanged, and `readOptions` validates them. */
export function withRunKeys(options: unknown): unknown {
  const { data } = withPrograms.safeParse(options);
  if (data === undefined) return options;
  const programs = Object.entries(data.programs).map(([name, one]) => [name, withRunKey(one)]);
  return { ...data, programs: Object.fromEntries(programs) as unknown };
}

/** Keeps further keys, as in `{ ...redis(), count: 3 }`. */
function withRunKey(program: unknown): unknown {
  const { data } = bareStandIn.safeParse(program);
  if (data === undefined) return program;
  const { standIn, options, ...others } = data;
  return { run: { standIn, options }, ...others };
}
