/** All pairs of the measure. They are model-written, after kinds of mistakes that are well known. */
import { join } from 'node:path';
import { pairs as small } from '../bugs/pairs.ts';
import { goRafts } from './go-rafts.ts';
import type { Pair } from './pair.ts';
import { rafts } from './rafts.ts';
import { services } from './services.ts';
import { simulatedPair } from './simulated.ts';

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

const short = small.map(({ name, cause, ...test }) =>
  simulatedPair({
    name,
    set: 'short',
    cause,
    reads: READS[name] ?? [],
    seconds: 2,
    sources: join(import.meta.dirname, '../bugs'),
    test: { ...test, seed: 1_000_000 },
  }),
);

export const pairs: readonly Pair[] = [...short, ...rafts, ...goRafts, ...services];
