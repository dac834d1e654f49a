/** A few draws of each protocol. `npm run soak -- clean` makes thousands. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { assert, expect, test } from 'vitest';
import { z } from 'zod';
import { catalogue } from '../../sim/load/registry/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { drawn } from './options.ts';
import { searchDrawnWorlds, SHORT } from './property.ts';
import { worldsOf } from './worlds.ts';

const MAIN = ['raft', 'multi-paxos', 'pbft'];
const BRIEF = { runs: 8, work: 5000 };
const folder = temporaryFolder();
const entries = [...catalogue.protocols.values()];
const cluster = { nodes: ['n1', 'n2', 'n3'], latencyMs: 10 };

for (const entry of entries) {
  const tier = MAIN.includes(entry.name) ? test : slow;
  tier(`${entry.name} keeps its promises in three drawn worlds (seed 1)`, () => {
    const { failure, draws } = searchDrawnWorlds(entry, { seed: 1, count: 3, effort: BRIEF });
    expect(failure).toBeNull();
    expect(draws).toBe(3);
  });
}

slow.each(entries)('every option of $name is in some valid world (seed 1)', (entry) => {
  const worlds = fc.sample(worldsOf(entry), { seed: 1, numRuns: 120, unbiased: true });
  const stated = new Set(worlds.flatMap(({ scenario }) => Object.keys(scenario.options)));
  expect(stated).toEqual(new Set(Object.keys(entry.optionsSchema.shape)));
});

test('an option whose strings have no mark is refused, and not left out', () => {
  const schema = z.strictObject({ witness: z.string().optional() });
  expect(() => drawn(schema, cluster)).toThrow('witness: write its strings with nodeOption');
});

slow('a failing draw prints a scenario and a command that fail too (seed 1)', async () => {
  const raft = catalogue.protocols.get('raft');
  assert(raft);
  const draws = { seed: 1, count: 10, effort: SHORT, mutants: ['vote-skip-log-check'] };
  const { failure } = searchDrawnWorlds(raft, draws);
  assert(failure !== null);
  const [what = '', command = '', ...scenario] = failure.split('\n');
  const file = join(folder, 'drawn.yaml');
  writeFileSync(file, scenario.join('\n'));
  const flags = command.split('search drawn.yaml ')[1]?.split(' ') ?? [];
  const more = ['--jobs', '1', '--json', '--out', `${folder}/`];
  const { code, out } = await cli(['search', file, ...flags, ...more]);
  expect(code).toBe(1);
  expect(what).toContain(`${JSON.parse(out).found.invariant}: `);
});
