/** How many real bugs of the built-in protocols the default search finds in a minute each. */
import { subject } from '../../../sim/load/run/index.ts';
import { searchFor } from '../../../sim/pipeline/target.ts';
import type { Search } from '../../../sim/search/index.ts';
import { timed, without } from '../sampled/child.ts';
import { STUDIED, UNSEEN } from './bugs.ts';

interface Options {
  /** A regular expression for ids such as `studied/paxos-lease-empty-disk`. */
  readonly only?: string;
  /** The seeds of the searches, separated by commas. */
  readonly seed?: string;
  /** Processor seconds for each search. */
  readonly time?: string;
  /** Strategies to leave out, separated by commas. `read-probe` counts as one. */
  readonly without?: string;
}

export function deepBugsBench(options: Options): object {
  const { only = '', seed = '1,2,3', time = '60' } = options;
  const seeds = seed.split(',');
  const leftOut = options.without?.split(',') ?? [];
  const halves = Object.entries({ studied: STUDIED, unseen: UNSEEN }).map(([half, bugs]) => {
    const chosen = Object.entries(bugs).filter(([id]) => new RegExp(only).test(`${half}/${id}`));
    const rows = chosen.map(([id, keys]) => {
      const written = subject({ ...keys, mutants: [id] });
      const searches = seeds.map((one) => {
        const search = leftOut.reduce(leaveOut, searchFor({ subject: written, seed: one }));
        return timed(search, 1000 * parseFloat(time));
      });
      console.error(id, JSON.stringify(searches));
      const finds = searches.filter(({ finder }) => finder !== null).length;
      return { id, isFound: 2 * finds > seeds.length };
    });
    const missed = rows.filter(({ isFound }) => !isFound).map(({ id }) => id);
    return [half, { bugs: rows.length, found: rows.length - missed.length, missed }] as const;
  });
  return Object.fromEntries(halves);
}

function leaveOut(search: Search, name: string): Search {
  if (name === 'read-probe') return { ...search, scope: { ...search.scope, probesReads: false } };
  return { ...search, portfolio: without(search.portfolio, name) };
}
