/** A pair of Node programs, tested as `simulate` tests them. */
import { join } from 'node:path';
import { plainStyle } from '../../../sim/support/io/index.ts';
import { timed, World } from '../../../sim/engine/index.ts';
import { programStates } from '../../../sim/programs/cluster/index.ts';
import { placeOf } from '../../../sim/programs/cluster/phases/processes.ts';
import { subjectOf } from '../../../sim/load/run/index.ts';
import { failureText, seedOfFailure } from '../../../sim/frontends/simulate/failure.ts';
import {
  openPrograms,
  testPrograms,
  type ProgramOptions,
  type SimulateOptions,
} from '../../../sim/frontends/simulate/index.ts';
import type { Pair } from './pair.ts';
import { copyWrong } from './strip.ts';

export interface Test extends SimulateOptions {
  readonly programs: Readonly<Record<string, ProgramOptions>>;
  readonly seed: number;
}

interface SimulatedPair extends Pick<Pair, 'name' | 'set' | 'cause' | 'reads' | 'seconds'> {
  /** The folder to which the paths of the test are relative. */
  readonly sources: string;
  /** The search begins with `seed`, which fails in its first run while the search is unchanged. */
  readonly test: Test;
}

export function simulatedPair({ sources, test, ...about }: SimulatedPair): Pair {
  const programs = Object.entries(test.programs);
  const files = programs.flatMap(([, { run, next = [] }]) =>
    typeof run === 'string' ? [run, ...next] : [],
  );
  return {
    ...about,
    writeWrong: (folder) => copyWrong(files, sources, folder, about.name),
    async fail(folder, seconds) {
      let searched = NaN;
      const time = `${seconds}s`;
      const watcher = { warn() {}, onSearched: () => void (searched = performance.now()) };
      const tested = await testPrograms({ ...test, time }, join(folder, 'test.mjs'), watcher);
      const [saved] = tested.failures;
      if (saved === undefined) return null;
      const seed = seedOfFailure(saved, tested.seed);
      const report = failureText([saved], tested, plainStyle());
      const { subject } = saved.failure;
      const found = saved.found?.steps.length ?? NaN;
      return {
        report,
        saved,
        subject,
        seed,
        found,
        shrinkSeconds: (performance.now() - searched) / 1000,
      };
    },
    async opened(folder, text) {
      const { file, catalogue } = await openPrograms(test, join(folder, 'test.mjs'));
      return subjectOf(text, file, catalogue);
    },
    async switched(text) {
      const withSwitch = programs.map(([name, one]) => {
        const env = { ...one.env, MISTAKE: about.name };
        return [name, typeof one.run === 'string' ? { ...one, env } : one];
      });
      const options = { ...test, programs: Object.fromEntries(withSwitch) };
      const { file, catalogue } = await openPrograms(options, join(sources, 'test.mjs'));
      const subject = subjectOf(text, file, catalogue);
      const states = programStates(new World(subject.prepare('1').world, timed));
      // To open the programs anew for each time would cost several times as much as the runs.
      return async (ms) => {
        for (const { spec, cache } of states.map(({ life }) => placeOf(life))) {
          if ('MISTAKE' in spec.env) Object.assign(spec.env, { FIXED_FROM: String(ms) });
          // After a few unrelated runs, the cache forgets what the programs did.
          for (let run = 0; run < 3; run++) cache.beginRun();
        }
        return subject;
      };
    },
  };
}
