/** A few draws of each protocol. `npm run soak -- clean` makes thousands. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { assert, expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { played, SHORT } from './play.ts';
import { searchDrawnWorlds } from './property.ts';
import { opened } from './worlds.ts';

const MAIN = ['raft', 'multi-paxos', 'pbft'];
const BRIEF = { runs: 8, events: 3000 };
const folder = temporaryFolder();

for (const entry of catalogue.protocols.values()) {
  const tier = MAIN.includes(entry.name) ? test : slow;
  tier(`${entry.name} keeps its promises in two drawn worlds (seed 1)`, async () => {
    const { failure, draws } = await searchDrawnWorlds(entry, { seed: 1, count: 2, effort: BRIEF });
    expect(failure).toBeNull();
    expect(draws).toBe(2);
  });
}

const MUTANT = 'chain-ack-early';

slow.each(['search', 'run'] as const)(
  'a failing %s prints its command (seed 7)',
  async (command) => {
    const keys = { protocol: 'chain-replication', cluster_config: { nodes: 4 }, mutants: [MUTANT] };
    const world = opened({ ...keys, workload: { clients: 3 } }, command);
    assert(world);
    const playing = { seed: 7, effort: SHORT, isWanted: () => true, onEnd() {} };
    const [what = '', again = '', ...text] =
      (await played(world, playing)).failure?.split('\n') ?? [];
    const file = join(folder, 'drawn.yaml');
    writeFileSync(file, text.join('\n'));
    const flags = again.split(`${command} drawn.yaml `)[1]?.split(' ') ?? [];
    const { code, out } = await cli([command, file, ...flags, '--json', '--out', `${folder}/`]);
    expect(code).toBe(1);
    expect(out).toContain(`"${what.slice(0, what.indexOf(': '))}"`);
  },
);

slow('the property fails for a protocol with a bug (seed 1)', async () => {
  const chain = catalogue.protocols.get('chain-replication');
  assert(chain);
  const draws = { seed: 1, count: 10, effort: SHORT, mutants: [MUTANT] };
  expect((await searchDrawnWorlds(chain, draws)).failure).toContain('Save this as drawn.yaml');
});
