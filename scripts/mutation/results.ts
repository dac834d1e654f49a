/** What is kept of a sample between calls, and its report. */
import type { Failure } from './messages.ts';
import type { Mutant } from './mutants.ts';
import { areaOf, GOLDEN } from './scope.ts';

const EXCERPT_LENGTH = 100;

export interface Results {
  readonly population: number;
  readonly sample: readonly Mutant[];
  readonly statics: readonly string[];
  readonly kills: Record<string, Failure & { readonly file: string }>;
  /** The next test of each suite. The key includes a hash of the file, so a changed one reruns. */
  readonly progress: Record<string, number | 'done'>;
  /** By the same key: mutants that fail a test only with others. They get a later run of it. */
  readonly setAside: Record<string, string[]>;
  /** Tests that fail when they run alone without a mutant. They kill nothing. */
  readonly unusable: string[];
}

export function survivorsOf({ sample, kills }: Results): Mutant[] {
  return sample.filter(({ id }) => !(id in kills));
}

function excerpt(code: string): string {
  return code.replaceAll(/\s+/g, ' ').slice(0, EXCERPT_LENGTH);
}

/** `isGone`: the mutant's line has changed since the sample was drawn. */
export function printReport(
  results: Results,
  areas: readonly string[],
  isGone: (mutant: Mutant) => boolean,
): void {
  const survivors = survivorsOf(results).toSorted(
    (a, b) => a.file.localeCompare(b.file, 'en') || a.line - b.line,
  );
  for (const test of results.unusable) console.log(`fails without a mutant: ${test}`);
  for (const mutant of survivors) {
    const { file, line, original, replacement } = mutant;
    const state = isGone(mutant) ? 'line has changed' : 'survived';
    console.log(`${state}: ${file}:${line}  ${excerpt(original)}  →  ${excerpt(replacement)}`);
  }
  const rows = [...areas, 'all'].map((area) => {
    const mutants = results.sample.filter(({ file }) => area === 'all' || areaOf(file) === area);
    const kills = mutants.flatMap(({ id }) => results.kills[id] ?? []);
    const counts = {
      mutants: mutants.length,
      survived: mutants.length - kills.length,
      killed: kills.length,
      'by a timeout': kills.filter(({ kind }) => kind === 'timeout').length,
      'only by stored runs': kills.filter(({ file }) => GOLDEN.test(file)).length,
    };
    return [area, counts] as const;
  });
  console.table(Object.fromEntries(rows));
  console.log(`The sample was drawn from ${results.population} mutants.`);
}
