/** Later runs of `phases` send series of requests, and a pass says how far its runs got. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runFact, tallyOf } from '../../sim/engine/index.ts';
import { coveredBy, coveredText } from '../../sim/evidence/index.ts';
import { Allotment, BLOCK, FIXED_RUNS, only } from '../../sim/search/index.ts';
import { phases, phasesWithSeries } from '../../sim/search/phases/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

/** A leader that fails at the request after `places`. With `echoes`, it never falls quiet. */
const BUFFER = `
export const defaultOptions = { places: 100000, echoes: false };
export const protocol = {
  name: 'buffer',
  takesPuts: true,
  durable: [],
  start: (durable, options) => ({ ...options, used: 0 }),
  onRequest(state, request, effects) {
    state.used++;
    if (state.echoes && state.used === 1) effects.send(effects.self, { type: 'Echo' });
  },
  onMessage: { Echo: (state, from, message, effects) => effects.send(from, { type: 'Echo' }) },
  onTimer: {},
  observe: (state) => ({ leads: true, decided: state.used, log: null }),
};
export const invariants = { fits: (nodes) => nodes.every((node) => node.used <= node.places) };
`;

async function searched(more: object) {
  const file = join(folder, 'buffer.yaml');
  const scenario = { protocol: './buffer.mjs', cluster_config: { nodes: 1 }, seed: 1, ...more };
  writeFileSync(join(folder, 'buffer.mjs'), BUFFER);
  writeFileSync(file, JSON.stringify(scenario));
  const flags = ['--runs', '600', '--shrink-attempts', '1', '-j1', '--json'];
  const { code, out, err } = await cli(['search', file, ...flags, '--out', `${folder}/out/`]);
  expect(code, out + err).toBeLessThan(2);
  return JSON.parse(out) as {
    found: { run: number; strategy: string } | null;
    covered: { highestDecided: number };
    fastCheck: { path: string | null };
  };
}

test('only later runs have series', () => {
  const allotment = new Allotment({ ...only(phases), later: [] }, '1');
  const strategies = Array.from({ length: BLOCK }, (_, number) => allotment.strategyOf(number));
  expect(strategies.indexOf(phasesWithSeries)).toBe(FIXED_RUNS);
  expect(strategies.filter((one) => one !== phases)).toHaveLength((BLOCK - FIXED_RUNS) / 8);
});

slow('a series fills a buffer of 100, in a run that no property repeats', async () => {
  const { found, fastCheck } = await searched({ options: { places: 100 } });
  expect(found?.strategy).toBe('phases');
  expect(found?.run).toBeGreaterThanOrEqual(FIXED_RUNS);
  expect(fastCheck.path).toBeNull();
});

slow('series reach a high bound on requests, and stop there', async () => {
  const { found, covered } = await searched({ bounds: { requests: 500 } });
  expect(found).toBeNull();
  expect(covered.highestDecided).toBe(500);
});

slow('a series ends although the network never falls quiet', async () => {
  expect((await searched({ options: { echoes: true } })).found).toBeNull();
});

test('a pass names the highest position of all runs, if any', () => {
  const facts = [9, 9, 1200, 30].map((position) => runFact('decided-up-to', position));
  expect(coveredText(coveredBy(tallyOf(facts)))).toContain('; decided up to position 1,200');
  expect(coveredBy({ runs: 1 })).not.toHaveProperty('highestDecided');
});
