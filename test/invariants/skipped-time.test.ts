/** The checks that send puts count only the time in which events could happen. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect } from 'vitest';
import { CLUSTER_PROGRESS } from '../../sim/progress/members/checks.ts';
import { PROGRESS } from '../../sim/progress/monitors/core-progress.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();

const NEVER_DECIDES = `export default function createNode(host) {
  const role = host.id === 'n1' ? 'leader' : 'follower';
  const shown = { role, term: 1, log: [{ term: 1, command: 'x' }], commitIndex: 0 };
  setInterval(() => {}, 100);
  return { receive() {}, submit() {}, observe: () => shown };
}`;

describe.each([
  [PROGRESS, 4],
  [CLUSTER_PROGRESS, 11],
])('%s, which needs %i puts (seed 1)', (id, count) => {
  slow.each([
    ['skip', 'run', 'untested'],
    ['run', 'skip', 'untested'],
    ['run', 'run', 'violated'],
  ])('with %s between them and %s after them, is %s', async (between, atEnd, outcome) => {
    const schedule = Array.from({ length: count }, (_, i) => [
      `request {leader} put progress ${i + 1}`,
      `${i + 1 < count ? between : atEnd} 6s`,
    ]).flat();
    const scenario = {
      name: 'test',
      seed: 1,
      protocol: './node.mjs',
      cluster_config: { nodes: 3 },
      invariants: [id],
      schedule,
      after_schedule: 'stop',
      duration: '100s',
    };
    const file = join(folder, 'scenario.yaml');
    writeFileSync(join(folder, 'node.mjs'), NEVER_DECIDES);
    writeFileSync(file, JSON.stringify(scenario));
    const { out } = await cli(['run', file, '--no-trace', '-v']);
    expect(out).toMatch(outcome === 'violated' ? `✗ ${id}: ` : new RegExp(`untested +${id} `));
  });
});
