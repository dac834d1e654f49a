/** What the header and the footer of a trace say about its run and its test. */
import type { TraceEnds, TraceFooter } from './format.ts';

/** Equal for two traces of one run. */
export function runIdOf(trace: TraceEnds | null): string | null {
  return trace && [trace.header.scenario.hash, trace.header.seed, trace.footer?.hash].join(' ');
}

/** Also true if the violation came after the trace had reached its size limit. */
export function hasViolation({ violation, omitted }: TraceFooter): boolean {
  return Boolean(violation ?? omitted?.violated);
}

/** A search gives its runs seeds such as `run/6`. They repeat nothing with the searched file. */
export function isInnerSeed(seed: string): boolean {
  return /\/(?:run )?\d+(?:\+\d+)*$/.test(seed);
}

/** The seed with what takes it: `seed 42` for a run, or `search with seed 3, run 71`. */
export function seedText({ header, footer }: TraceEnds): string {
  const { savedBy, search } = footer ?? {};
  const { command, seed = header.seed } = savedBy ?? {};
  if (command === undefined && search) return 'found by a search';
  if (isInnerSeed(seed) && header.scenario.text.includes(`seed: ${seed}\n`))
    return 'the saved seed';
  if (command === undefined || command === 'run') return `seed ${seed}`;
  const run = command === 'search' && search?.strategy ? `, run ${search.runs}` : '';
  return `${command} with seed ${seed}${run}`;
}
