/** Runs are fitted to what a decision costs, without more events in all. */
import { expect, test } from 'vitest';
import { subject } from '../../sim/load/run/index.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { explore, only, SearchContext, type Scope } from '../../sim/search/index.ts';
import { scaledLength } from '../../sim/search/run-length.ts';
import { phasesWith } from '../helpers/phases-variant.ts';
import { slow } from '../helpers/slow.ts';

function searchIn(protocol: string, keys: object = {}, scope: Partial<Scope> = {}) {
  const cluster = { protocol, cluster_config: { nodes: 3 }, workload: { clients: 2 }, ...keys };
  return searchOf(subject(cluster), { seed: '1', portfolio: only(phasesWith('plain')), scope });
}

function lengthsIn({ makeWorld, scope }: ReturnType<typeof searchIn>): number[] {
  const context = new SearchContext(makeWorld, scope, '1');
  return Array.from({ length: 1000 }, (_, number) => scaledLength(context, number, 100));
}

test('where decisions are costly, a few runs are longer and the sum does not grow', () => {
  const lengths = lengthsIn(searchIn('commit-over-raft'));
  expect(Math.max(...lengths)).toBeGreaterThanOrEqual(150);
  expect(lengths.reduce((sum, one) => sum + one)).toBeLessThanOrEqual(100 * lengths.length);
});

test.each([
  ['cheap decisions', () => searchIn('raft')],
  ['a stated horizon', () => searchIn('commit-over-raft', {}, { horizon: 200 })],
  ['a bound on requests', () => searchIn('commit-over-raft', { bounds: { requests: 9 } })],
])('with %s, all runs keep their length', (_, search) => {
  expect(new Set(lengthsIn(search()))).toEqual(new Set([100]));
});

slow('calm prefixes let operations succeed in more runs, with no more events', () => {
  const exploring = (adaptsLength: boolean) =>
    explore(searchIn('replicated-ranges', {}, { adaptsLength }), { runs: 60 });
  const [before, after] = [exploring(false), exploring(true)];
  const confirmed = before.probes.get('confirmed') ?? 0;
  expect(after.probes.get('confirmed')).toBeGreaterThan(1.3 * confirmed);
  expect(after.events).toBeLessThanOrEqual(before.events);
});
