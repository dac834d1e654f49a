/** A pair of Node programs, tested as `simulate` tests them. */
import { join } from 'node:path';
import { subjectOf } from '../../../sim/run/index.ts';
import { failureText } from '../../../sim/simulate/failure.ts';
import { openPrograms, testPrograms, type SimulateOptions } from '../../../sim/simulate/index.ts';
import type { Pair } from './pair.ts';
import { copyWrong } from './strip.ts';

export interface SimulatedPair extends Pick<Pair, 'name' | 'set' | 'cause' | 'reads'> {
  /** The folder to which the paths of the test are relative. */
  readonly sources: string;
  /** The search begins with `seed`, which fails in its first run while the search is unchanged. */
  readonly test: SimulateOptions & { readonly seed: number };
}

export function simulatedPair({ sources, test, ...about }: SimulatedPair): Pair {
  const programs = Object.entries(test.programs);
  const files = programs.flatMap(([, { run, next = [] }]) =>
    typeof run === 'string' ? [run, ...next] : [],
  );
  return {
    ...about,
    writeWrong: (folder) => copyWrong(files, sources, folder, about.name),
    async fail(folder, time) {
      let searched = NaN;
      const watcher = { warn() {}, onSearched: () => void (searched = performance.now()) };
      const { failure } = await testPrograms({ ...test, time }, join(folder, 'test.mjs'), watcher);
      if (failure === null) return null;
      const { saved, shortest, runSeed: seed } = failure;
      const [report, { subject }] = [failureText(failure), shortest.failure];
      return { report, saved, subject, seed, shrinkSeconds: (performance.now() - searched) / 1000 };
    },
    async fixedFrom(ms, text) {
      const switched = programs.map(([name, one]) => {
        const env = { ...one.env, MISTAKE: about.name, FIXED_FROM: String(ms) };
        return [name, typeof one.run === 'string' ? { ...one, env } : one];
      });
      const options = { ...test, programs: Object.fromEntries(switched) };
      const { file, catalogue } = await openPrograms(options, join(sources, 'test.mjs'));
      return subjectOf(text, file, catalogue);
    },
  };
}
