/** Two benches on a seeded sample of protocols' bugs, by harm and with equal processor time. */
import { resolve } from 'node:path';
import { ROOT } from '../held-out/set.ts';
import { BENCHES, sampleOf, type Bug } from './bugs.ts';
import type { Plan, Trial } from './child.ts';
import { trialsIn } from './trial.ts';

interface Options {
  /** A regular expression for the ids of bugs. */
  readonly only?: string;
  /** The seeds of the searches, separated by commas. The first also draws the sample. */
  readonly seed?: string;
  /** Bugs from each bench. */
  readonly sample?: string;
  /** Processor seconds for each search. */
  readonly time?: string;
  /** Another checkout. */
  readonly against?: string;
}

type Named = Trial & { readonly bug: string };

/**
 * A strategy that was not the first to find a bug only took time from the others. So each search is
 * repeated without its finder alone.
 */
export async function leaveOutBench(options: Options): Promise<object> {
  const { bugs, plan } = read(options, true);
  const trials: Named[] = [];
  for (const group of byProtocol(bugs)) trials.push(...(await logged(ROOT, group, plan)));
  const finders = new Set(trials.flatMap(({ finder }) => finder ?? []));
  const rows = [...finders].map((name) => {
    const found = trials.filter(({ finder }) => finder === name);
    const lost = found.filter(({ withoutFinder }) => withoutFinder?.finder === null);
    return [name, { first: found.length, missedWithout: lost.map(({ bug }) => bug) }] as const;
  });
  return { ...scoreOf(trials), strategies: Object.fromEntries(rows) };
}

/** The two checkouts take turns, so that the load of the machine affects both alike. */
export async function sideBySideBench(options: Options): Promise<object> {
  if (options.against === undefined) throw new Error('--against: name another checkout');
  const { bugs, plan } = read(options, false);
  const here: Named[] = [];
  const there: Named[] = [];
  for (const group of byProtocol(bugs)) {
    here.push(...(await logged(ROOT, group, plan)));
    there.push(...(await logged(resolve(options.against), group, plan)));
  }
  return { here: scoreOf(here), against: scoreOf(there) };
}

function read(options: Options, leavesOut: boolean): { bugs: Bug[]; plan: Plan } {
  const { only = '', seed = '1', sample = 'Infinity', time = '6' } = options;
  const seeds = seed.split(',');
  const bugs = sampleOf(seeds[0] ?? seed, Number(sample));
  return {
    bugs: bugs.filter(({ id }) => new RegExp(only).test(id)),
    plan: { seeds, limitMs: 1000 * parseFloat(time), leavesOut },
  };
}

function byProtocol(bugs: readonly Bug[]): Bug[][] {
  const protocolOf = ({ id }: Bug): string | undefined => id.split('/')[1];
  const protocols = [...new Set(bugs.map(protocolOf))];
  return protocols.map((protocol) => bugs.filter((bug) => protocolOf(bug) === protocol));
}

async function logged(checkout: string, bugs: readonly Bug[], plan: Plan): Promise<Named[]> {
  const trials = await trialsIn(checkout, bugs, plan);
  return bugs.flatMap(({ id }) => {
    console.error(checkout, id, JSON.stringify(trials.get(id) ?? 'not searched'));
    return (trials.get(id) ?? []).map((trial) => ({ ...trial, bug: id }));
  });
}

function scoreOf(trials: readonly Named[]): object {
  const rows = BENCHES.map((bench) => {
    const own = trials.filter(({ bug }) => bug.startsWith(bench));
    const missed = own.filter(({ finder }) => finder === null).map(({ bug }) => bug);
    return [bench, { searches: own.length, found: own.length - missed.length, missed }] as const;
  });
  return Object.fromEntries(rows);
}
