/** The pairs of the bench `bugs`. Most of their runs are short enough to be printed whole. */
import { join } from 'node:path';
import { outages } from '../bugs/outages/pairs.ts';
import { pairs as small } from '../bugs/pairs.ts';
import { simulatedPair, type Test } from './simulated.ts';

/** The short pairs whose fix reads a field of a JSON message. */
const READS: Readonly<Record<string, readonly string[]>> = {
  'retry-without-key': ['order'],
  'check-then-act': ['order'],
  'lost-ack': ['id'],
  'late-write': ['version'],
  'cache-invalidation': ['version'],
  'lease-without-fencing': ['token'],
  'list-then-watch': ['revision'],
};

export const short = small
  .filter((pair) => !outages.includes(pair))
  .map(({ name, cause, ...test }) =>
    simulatedPair({
      name,
      set: 'short',
      cause,
      reads: READS[name] ?? [],
      seconds: 2,
      sources: join(import.meta.dirname, '../bugs'),
      test: { ...test, seed: 1_000_000 } as Test,
    }),
  );
