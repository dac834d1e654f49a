/** The published Rafts are compiled and searched; our own cores are compiled and compared. */
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { obstacles, type Library } from '../../../scripts/cores/libraries.ts';
import { buildOwn, missingFor, ownCores } from '../../../scripts/cores/toolchains.ts';
import type { CoreState } from '../../../sim/compiled/process.ts';
import { run, timed, World, type AnyMessage } from '../../../sim/engine/index.ts';
import { subject } from '../../../sim/run/index.ts';
import { cli, temporaryFolder } from '../../cli/harness.ts';
import { scenarioFile } from '../../compiled/cores.ts';
import { checkout } from '../install/project.ts';

const folder = temporaryFolder();
const out = ['-o', `${folder}/`];

function isSkipped(reasons: readonly string[]): boolean {
  for (const reason of reasons) console.log(`NOTICE: tests are skipped: ${reason}`);
  return reasons.length > 0;
}

/** Another compiler makes other bytes. */
function otherCompiler(): string[] {
  const install = missingFor('c');
  if (install !== null) return [install];
  const isSame = execFileSync('clang', ['--version']).includes('Debian clang version 14.0.6');
  return isSame ? [] : ["our own cores are built with Debian's clang 14.0.6"];
}

test.skipIf(isSkipped(otherCompiler())).each(ownCores)(
  '%s.wasm is what its source says',
  (core) => {
    const built = join(folder, 'own.wasm');
    buildOwn(core, built);
    const isSame = readFileSync(built).equals(readFileSync(`${core}.wasm`));
    expect(isSame, 'npm run cores -- own').toBe(true);
  },
);

test('npm run cores tells all that is wrong with its arguments', async () => {
  const said = await checkout.run(`npm run cores -- paxos raft-rs="${folder}"`, 2);
  expect(said).toMatch(/there is no core "paxos"\n.* is no checkout of tikv\/raft-rs/);
});

const eventful = `
cluster_config: { nodes: 5 }
options: { members: 3, snapshot_threshold: 10 }
workload: { clients: 2 }
retry: { attempt_timeout_ms: 200 }
duration: 12s
faults:
  - { at: 1s, request: { node: '{leader}', type: change-membership, add: n4 } }
  - { at: 2s, request: { node: '{leader}', type: change-membership, add: n5 } }
  - { at: 3s, request: { node: '{leader}', type: change-membership, remove: n1 } }
  - { at: 3500ms, crash: n1 }
  - { at: 5s, disk: { nodes: [n3, n4, n5], problem: torn-write } }
  - { at: 6s, crash: n2 }
  - { at: 6s, crash: [n3, n4, n5], for: 100ms }
`;

function testLibrary(name: Library, kept: Readonly<Record<string, string>>): void {
  const protocol = `./out/cores/${name}.wasm`;
  beforeAll(async () => void (await checkout.run(`npm run cores -- ${name}`)));

  test.each(['1', '2', '3'])('new members carry on after all have crashed, seed %s', (seed) => {
    const prepared = subject(`name: eventful\nprotocol: ${protocol}${eventful}`).prepare(seed);
    const sent = new Set<string>();
    const world = new World(prepared.world, timed, {
      afterEvent() {},
      onSend: ({ payload }) => sent.add((payload as AnyMessage).type),
    });
    const decided = () => world.nodes.slice(2).map(({ state }) => (state as CoreState).decided);
    run(world, { ...prepared.limits, untilUs: 5_900_000 });
    const before = Math.max(...decided());
    expect(run(world, prepared.limits).violation).toBeNull();
    expect(Math.min(...decided())).toBeGreaterThan(before + 50);
    expect([...sent].join()).toContain('Snapshot');
  });

  test('a search with snapshots, on the links that it declares, finds nothing', async () => {
    const world = { cluster_config: { nodes: 3 }, workload: { clients: 2 } };
    const file = scenarioFile(folder, { protocol, ...world, options: { snapshot_threshold: 2 } });
    expect((await cli(['search', file, '--runs', '1000', ...out])).out).toContain('no violation');
  });

  test('an election between two nodes is explored completely', async () => {
    const world = { cluster_config: { nodes: 2 }, network_assumptions: { fifo: false } };
    const file = scenarioFile(folder, { protocol, ...world });
    const bounds = ['--bounds', 'requests=1,election=1,heartbeat=0'];
    const explored = await cli(['search', file, '--strategy', 'exhaustive', ...bounds, ...out]);
    expect(explored.out).toMatch(/Explored +[\d,]{3,} distinct states.*completely/);
  });

  test.each(Object.entries(kept))('the schedule %s ends with: %s', async (file, words) => {
    const played = await cli([`scenarios/compiled/found/${file}.yaml`, '--no-trace']);
    expect(played).toMatchObject({ code: 0, out: expect.stringContaining(words) });
  });
}

describe.skipIf(isSkipped(obstacles('cowsql-raft')))('cowsql/raft', () => {
  const assertion = 'match_index < p->next_index (src/progress.c: progressMaybeDecrement';
  testLibrary('cowsql-raft', { 'late-rejection': assertion, 'old-heartbeat': assertion });

  test('its scenario passes, and a search finds a short story that replays', async () => {
    expect((await cli(['scenarios/compiled/raft.yaml', '--no-trace'])).code).toBe(0);
    const found = await cli(['search', 'scenarios/compiled/raft.yaml', ...out]);
    expect(found.out).toMatch(/Assertion failed: .*match_index <[^]*AppendEntriesResult term=/);
    expect(Number(/Shrunk [\d,]+ → (\d+) events/.exec(found.out)?.[1])).toBeLessThan(30);
    expect((await cli(['replay', join(folder, 'raft-1.msgpack')])).out).toContain('✓ the same run');
  });
});

describe.skipIf(isSkipped(obstacles('raft-rs')))('raft-rs', () => {
  testLibrary('raft-rs', {
    'removed-leader': 'src/raft.rs:943',
    'slow-snapshot': 'in raft::raft::Raft<T>::hup',
  });

  test('its scenario passes', async () => {
    expect((await cli(['scenarios/compiled/raft-rs.yaml', '--no-trace'])).code).toBe(0);
  });
});
