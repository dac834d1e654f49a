/** Some runs of `phases` send series of requests, and a pass says how far its runs got. */
import { expect, test } from 'vitest';
import { runFact, tallyOf, type Effects } from '../../sim/engine/index.ts';
import { coveredBy, coveredText } from '../../sim/evidence/index.ts';
import { subject } from '../../sim/load/run/subject.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { explore, only } from '../../sim/search/index.ts';
import type { Exploration, SearchStrategy } from '../../sim/search/index.ts';
import { phases } from '../../sim/search/phases/index.ts';
import { phasesWith } from '../helpers/phases-variant.ts';
import { slow } from '../helpers/slow.ts';

interface State {
  used: number;
  readonly ballast: string;
}

interface Setup {
  readonly places?: number;
  readonly bounds?: { readonly requests: number };
  /** After the first request, the network never falls quiet. */
  readonly echoes?: boolean;
  readonly ballast?: string;
}

const RUNS = 30;
const phasesWithSeries = phasesWith('series');

/** Searches a leader that throws when its buffer overflows. */
function searched(strategy: SearchStrategy, setup: Setup, runs = RUNS): Exploration {
  const { places = Infinity, bounds, echoes = false, ballast = '' } = setup;
  type Sender = Pick<Effects<{ type: 'Echo' }, never>, 'send'>;
  const echo = (effects: Sender): void => effects.send('n1', { type: 'Echo' });
  const protocol = {
    name: 'buffer',
    takesPuts: true,
    durable: [],
    start: (): State => ({ used: 0, ballast }),
    onRequest(state: State, _request: unknown, effects: Sender): void {
      if (++state.used > places) throw new Error('overflow');
      if (echoes && state.used === 1) echo(effects);
    },
    onMessage: {
      Echo: (_state: State, _from: string, _message: unknown, effects: Sender) => echo(effects),
    },
    onTimer: {},
    observe: ({ used }: State) => ({ leads: true, decided: used, log: null }),
  };
  const tested = subject(
    { protocol: './buffer.ts', cluster_config: { nodes: 1 }, bounds: { crashes: 0, ...bounds } },
    { protocol },
  );
  return explore(searchOf(tested, { seed: '1', portfolio: only(strategy) }), { runs });
}

slow('only a series fills a buffer of 128', () => {
  expect(searched(phasesWith('plain'), { places: 128 }).found).toBeNull();
  const { found } = searched(phasesWithSeries, { places: 128 });
  expect(found?.violation.message).toContain('overflow');
});

slow('some runs of `phases` have a series', () => {
  expect(searched(phases, { places: 128 }, 1000).found).not.toBeNull();
});

slow('series reach a high bound on requests, and stop there', () => {
  const { found, tally = {} } = searched(phasesWithSeries, { bounds: { requests: 1000 } });
  expect(found).toBeNull();
  expect(coveredBy(tally).highestDecided).toBe(1000);
});

slow('a run with a large state ends sooner', () => {
  const eventsWith = (ballast: string) =>
    searched(phasesWithSeries, { echoes: true, ballast }).events;
  expect(eventsWith('x'.repeat(5_000_000))).toBeLessThan(eventsWith('') / 2);
});

slow('a series ends although the network never falls quiet', () => {
  expect(searched(phasesWithSeries, { echoes: true })).toMatchObject({ runs: RUNS, found: null });
});

test('a pass names the highest position of all runs, if any', () => {
  const facts = [9, 9, 1200, 30].map((position) => runFact('decided-up-to', position));
  expect(coveredText(coveredBy(tallyOf(facts)))).toContain('; decided up to position 1,200');
  expect(coveredBy({ runs: 1 })).not.toHaveProperty('highestDecided');
});
