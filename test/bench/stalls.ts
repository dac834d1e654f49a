/** How well the default search finds the deep mutants, many of which stall. */
import { searchedSubject } from '../../sim/cli/mutants/search.ts';
import { mutants, scriptScenario } from '../../sim/load/registry/index.ts';
import { subject } from '../../sim/load/run/index.ts';
import { searchFor } from '../../sim/pipeline/target.ts';
import type { MutantEntry } from '../../sim/scenario/index.ts';
import { explore } from '../../sim/search/index.ts';
import { subjectWith } from '../helpers/mutant-trial.ts';
import { timed } from './sampled/child.ts';

interface Options {
  /** A regular expression for the ids of mutants. */
  readonly only?: string;
  /** `waiting`, `search` or both, separated by a comma. */
  readonly columns?: string;
  /** The seeds of the searches, separated by commas. */
  readonly seed?: string;
  /** Processor seconds for each search of the column `search`. */
  readonly time?: string;
}

const RUNS_FROM_WITNESS = 200;

export function stallsBench(options: Options): object {
  const { only = '', columns = 'waiting,search', seed = '1,2', time = '20' } = options;
  const deep = mutants().filter(({ id, deep }) => deep === true && new RegExp(only).test(id));

  function score(chosen: MutantEntry[], search: (one: MutantEntry, seed: string) => boolean) {
    const rows = seed.split(',').map((one) => {
      const missed = chosen.filter((mutant) => !search(mutant, one)).map(({ id }) => id);
      return [`seed ${one}`, { found: chosen.length - missed.length, of: chosen.length, missed }];
    });
    return Object.fromEntries(rows) as object;
  }
  const limitMs = 1000 * parseFloat(time);
  return {
    ...(columns.includes('waiting') && { waiting: score(deep.filter(endsWithWait), fromWitness) }),
    ...(columns.includes('search') && {
      search: score(deep, (one, seed) => fromStart(one, seed, limitMs)),
    }),
  };
}

/** Whether the last step of the mutant's script only lets seconds pass. */
function endsWithWait({ script }: MutantEntry): boolean {
  const last = script?.steps.at(-1);
  return typeof last === 'string' && /^run \d+s$/.test(last);
}

/** Searches from the state before that wait, with the invariants of the mutant's own search. */
function fromWitness(mutant: MutantEntry, seed: string): boolean {
  const { after_schedule: _, schedule = [], ...script } = scriptScenario(mutant) ?? {};
  const { invariants: named } = subjectWith(mutant).scenario;
  const stuck = subject({ ...script, invariants: named, schedule: schedule.slice(0, -1) } as never);
  const { found } = explore(searchFor({ subject: stuck, seed }), { runs: RUNS_FROM_WITNESS });
  console.error(mutant.id, found === null ? 'missed' : `run ${found.run + 1} (${found.strategy})`);
  return found !== null;
}

function fromStart(mutant: MutantEntry, seed: string, limitMs: number): boolean {
  const searched = timed(searchFor({ subject: searchedSubject(mutant), seed }), limitMs);
  console.error(mutant.id, JSON.stringify(searched));
  return searched.finder !== null;
}
