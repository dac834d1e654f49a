/** The Byzantine scenarios print the expected story, and pass when the cause is removed. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = fileURLToPath(new URL('../../scenarios', import.meta.url));

/** What `schism run` prints of a scenario, after an edit if there is one. */
async function story(id: string, edit?: readonly [was: string, is: string]): Promise<string> {
  const text = readFileSync(`${folder}/${id}.yaml`, 'utf8');
  const [was, is] = edit ?? ['', ''];
  expect(text).toContain(was);
  const input = text.replace(was, is);
  return (await cli(['run', '-', '--no-trace'], { input })).out;
}

/** The lines that each story must contain, in this order. */
const promises: Readonly<Record<string, readonly string[]>> = {
  'byzantine/corrupt-message-with-checksum': [
    'n1 lies from now on (corrupt)',
    'discards a PrePrepare',
    'n2 becomes primary of view 1',
    'No node lies any more',
    'n2 leads view 1',
    '✓ passed: all ',
  ],
  'byzantine/corrupt-message-without-checksum': [
    'put key=balance value=100',
    'n3\'s log has entry 2 (term 1, put key="balance" value=100',
    'n2\'s log has entry 2 (term 1, put key="balance" value=101',
  ],
  'byzantine/equivocating-primary': [
    'n1 lies from now on (equivocate)',
    "does not count n1's Commit",
    'n2 becomes primary of view 1',
    'n2 leads view 1',
    'passed',
  ],
  'byzantine/f-plus-one-liars': [
    'n3 and n4 execute different requests',
    'n1 and n2 lie from now on',
  ],
  'byzantine/lost-certificate': [
    'n1 is cut off from all other nodes',
    "discards n2's NewView",
    'n3 becomes primary of view 2',
    '✓ passed: all ',
  ],
  'byzantine/raft-meets-liar': [
    'n3 and n4 applied different entries at index 19',
    'n2 lies from now on',
  ],
  'byzantine/three-nodes-and-a-traitor': [
    'n3 and n2 execute different requests',
    'n1 → n2 PrePrepare view=0 seq=23 c1/2 (a lie, where',
  ],
};

slow.each(Object.entries(promises))('%s prints the expected story', async (id, parts) => {
  const told = await story(id);
  const places = parts.map((part) => told.indexOf(part));
  expect(places).not.toContain(-1);
  expect(places).toEqual(places.toSorted((a, b) => a - b));
});

slow.each([
  [
    'byzantine/f-plus-one-liars',
    'with one Byzantine node',
    ['byzantine: [n1, n2]', 'byzantine: n1'],
  ],
  ['byzantine/three-nodes-and-a-traitor', 'with four replicas', ['nodes: 3', 'nodes: 4']],
  [
    'byzantine/raft-meets-liar',
    'without the Byzantine node',
    ["byzantine: '{leader}', behaviours: [equivocate]", 'heal: liars'],
  ],
  ['pbft/client-trusting-f-replies', 'without the mutant', ['[pbft-client-f-replies]', '[]']],
] as const)('%s passes %s', async (id, _cure, edit) => {
  const told = await story(id, edit);
  expect(told).toContain('to be violated, but it is not');
  expect(told).toContain('✓ holds');
});

slow('every forged message in a story names a changed field', async () => {
  const input = `name: a long failure
protocol: raft
cluster_config: { nodes: 4 }
network_assumptions: { latency_ms: 20, partition_probability: 0.2, byzantine: true }
workload: { clients: 2 }`;
  let told = '';
  for (const seed of ['1', '3', '4']) {
    told += (await cli(['run', '-', '--no-trace', '--seed', seed], { input })).out;
  }
  const lies = told.split('\n').filter((line) => / lies to |\(a lie/.test(line));
  expect(lies).toHaveLength(3);
  for (const line of lies) expect(line).toMatch(/, where [\w.]+ (is|has) /);
  expect(told).toContain('(a lie, where leaderId is "n3" instead of "n4")');
});

test('a story says once that the lies are over, when the last Byzantine fault ends', async () => {
  const input = `name: overlap
protocol: pbft
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: [n2] }
duration: 600ms
seed: 1
faults:
  - { at: 100ms, byzantine: n2, behaviours: [silent], for: 300ms }
  - { at: 100ms, byzantine: n2, behaviours: [replay], for: 300ms }
  - { at: 200ms, byzantine: n2, behaviours: [corrupt], for: 100ms }`;
  const { out } = await cli(['run', '-', '--no-trace'], { input });
  expect(out).toContain('300 ms  n2 stops lying in one way (corrupt)');
  expect(out.match(/\d+ ms +No node lies/g)).toEqual(['400 ms  No node lies']);
});

slow.each([
  ['a timeline', "faults: [{ at: 10ms, byzantine: '{WORD}' }, { at: 200ms, heal: WORD }]"],
  ['a schedule', "schedule: [{ byzantine: '{WORD}' }, run 200ms, heal WORD]"],
  ['random faults', 'random_faults: { kinds: [WORD], every: 1s }'],
])('in %s, `byzantine` means the same as the released `liars`', async (_where, faults) => {
  const storyWith = async (word: string) => {
    const input = `protocol: pbft
cluster_config: { nodes: 4 }
network_assumptions: { byzantine: true }
duration: 600ms
seed: 1
${faults.replaceAll('WORD', word)}`;
    const { out } = await cli(['run', '-', '--no-trace'], { input });
    return out.match(/^ *\d+ ms .*/gm)?.join('\n');
  };
  const told = await storyWith('byzantine');
  expect(told).toMatch(/(lies from now on|turns Byzantine)[^]*[Nn]o node lies/);
  expect(told).toBe(await storyWith('liars'));
});
