/** What the checks of progress demand while a minority stays cut off or down. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
let files = 0;

function saved(extension: string, text: string): string {
  const name = `${files++}.${extension}`;
  writeFileSync(join(folder, name), text);
  return name;
}

/** `holds`, `untested` or `violated`. */
async function outcomeOf(id: string, scenario: object): Promise<string> {
  const all = { name: 'test', seed: 1, cluster_config: { nodes: 3 }, ...scenario };
  const file = join(folder, saved('yaml', JSON.stringify(all)));
  const { out, err } = await cli(['run', file, '--no-trace', '-v']);
  if (out.includes(`✗ ${id}: `)) return 'violated';
  const outcome = new RegExp(`(holds|untested) +${id} `).exec(out)?.[1];
  if (outcome === undefined) throw new Error(out + err);
  return outcome;
}

describe('a node that is cut off', () => {
  const put = (node: string) => ({ at: '1s', request: { node, type: 'put', key: 'x', value: 1 } });
  const arrivals = { kind: 'closed', pause_min: '100ms', pause_max: '300ms' };
  const busy = { workload: { clients: 5, arrivals } };

  slow.each([
    ['quorum-register', 'quorum-register/progress', busy, []],
    ['quorum-register', 'quorum-register/liveness', {}, [put('n1')]],
    ['consistent-hashing', 'consistent-hashing/copies-agree', {}, [put('n1')]],
    ['consistent-cut', 'consistent-cut/liveness', {}, []],
    ['saga', 'saga/progress', busy, []],
  ])('leaves a check of %s untested: %s', async (protocol, id, load, requests) => {
    const faults = [{ at: '500ms', isolate: 'n3' }, ...requests];
    const scenario = { protocol, invariants: [id], duration: '12s', faults, ...load };
    expect(await outcomeOf(id, scenario)).toBe('untested');
  });

  slow('may answer with an old value under history/eventual', async () => {
    const rarely = { kind: 'closed', pause_min: '1s', pause_max: '3s' };
    const scenario = {
      protocol: 'conflict-resolution',
      options: { settle_ms: 500 },
      workload: { clients: 3, operations: { kind: 'map', keys: 1 }, arrivals: rarely },
      invariants: ['history/eventual'],
      faults: [{ at: '500ms', isolate: 'n3' }],
      duration: '20s',
    };
    expect(await outcomeOf('history/eventual', scenario)).not.toBe('violated');
  });

  slow.each([
    [2, true, 'holds'],
    [3, true, 'violated'],
    [3, false, 'untested'],
  ])('waiting for %i nodes, with needsOnlyQuorum: %s, termination %s', async (...row) => {
    const [needed, needsOnlyQuorum, outcome] = row;
    const code = `import { termination } from 'schism/engine';
      export default function createNode(host) {
        const heard = new Set([host.id]);
        setInterval(() => host.peers.forEach((peer) => host.send(peer, { type: 'Hello' })), 300);
        return {
          receive: (from) => void heard.add(from),
          observe: () => ({ isDone: heard.size >= ${needed}, quorum: 2 }),
        };
      }
      const options = { needsOnlyQuorum: ${needsOnlyQuorum}, withinMs: 1000 };
      export const invariants = [termination((node) => node.isDone, options)];`;
    const faults = [{ at: '0s', isolate: 'n3' }];
    const scenario = { protocol: `./${saved('mjs', code)}`, duration: '2s', faults };
    expect(await outcomeOf('consensus/termination', scenario)).toBe(outcome);
  });
});

slow.each([
  [{ crash: 'n1' }, 'violated'],
  [{ pause: 'n1' }, 'violated'],
  [{ isolate: 'n1' }, 'violated'],
  [{ isolate: 'n2' }, 'holds'],
])('an idle Raft that never replaces its leader n1, after %j: %s', async (fault, outcome) => {
  const code = `export default function createNode(host) {
    const role = host.id === 'n1' ? 'leader' : 'follower';
    const shown = { role, term: 1, log: [], commitIndex: 0, electionTimeoutMs: 100 };
    setInterval(() => {}, 100);
    return { receive() {}, observe: () => shown };
  }`;
  const protocol = `./${saved('mjs', code)}`;
  const faults = [{ at: '100ms', ...fault }];
  const scenario = { protocol, invariants: ['raft/liveness'], duration: '2s', faults };
  expect(await outcomeOf('raft/liveness', scenario)).toBe(outcome);
});

describe('a change of members after the last fault', () => {
  const change = (what: object) => ({
    at: '1500ms',
    request: { node: '{leader}', type: 'change-membership', ...what },
  });
  const raft = { protocol: 'raft', duration: '6s' };

  test('excuses a cluster whose quorum then needs a node that is cut off', async () => {
    const faults = [{ at: '900ms', isolate: 'n2' }, change({ add: 'n2' })];
    const scenario = {
      ...raft,
      cluster_config: { nodes: 2 },
      options: { members: ['n1'] },
      faults,
    };
    expect(await outcomeOf('raft/liveness', scenario)).toBe('untested');
  });

  test('is checked once the nodes that run have become a quorum', async () => {
    const crashes = (node: string, at: string) => ({ at, crash: node });
    const faults = [crashes('n4', '0s'), change({ remove: 'n4' }), crashes('{leader}', '1501ms')];
    const scenario = { ...raft, cluster_config: { nodes: 4 }, faults };
    expect(await outcomeOf('raft/liveness', scenario)).toBe('holds');
  });
});
