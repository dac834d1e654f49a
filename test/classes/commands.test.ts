/** The search of a class that has only clients and calls. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { subject } from '../../sim/api/property.ts';
import { recorderOf } from '../../sim/history/index.ts';
import { searchFor } from '../../sim/pipeline/index.ts';
import { SearchContext, SHARED_SEED, type Played } from '../../sim/search/index.ts';
import { randomWalk } from '../../sim/search/strategies/random-walk.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { folder, run } = classProject();

/** The register of Attiya, Bar-Noy and Dolev. A read must write back what it returns. */
const REGISTER = `
  export const defaultOptions = { writesBack: true };
  const newer = (a, b) => (b.stamp > a.stamp ? b : a);
  export default ({ nodes, call, disk, options }) => {
    const quorum = (message) => new Promise((resolve, reject) => {
      const replies = [];
      const count = (reply) => replies.push(reply) === 2 && resolve(replies.reduce(newer));
      for (const to of nodes) call(to, message).then(count, reject);
    });
    return {
      observe: () => ({}),
      receive(from, { entry }) {
        const own = disk.read() ?? { stamp: 0, value: null };
        if (entry) disk.writeSync(newer(own, entry));
        return own;
      },
      async submit({ type, value }) {
        let entry = await quorum({ type: 'Query' });
        if (type === 'put') entry = { stamp: entry.stamp + 1 + Math.random(), value };
        if (type === 'put' || options.writesBack) await quorum({ type: 'Store', entry });
        return entry.value;
      },
    };
  };`;

/** The runs up to the first that fails. */
function walks(writesBack: boolean, fifo: boolean, most: number): Played[] {
  const protocol = join(folder, 'register.js');
  writeFileSync(protocol, REGISTER);
  const tested = subject({
    protocol,
    cluster_config: { nodes: 3 },
    workload: { clients: 2 },
    network_assumptions: { fifo },
    options: { writesBack },
  });
  const { makeWorld, scope } = searchFor({ subject: tested, seed: '1' });
  const context = new SearchContext(makeWorld, scope, SHARED_SEED);
  const runs = randomWalk.begin(context);
  const played: Played[] = [];
  while (played.length < most && !played.at(-1)?.violation) {
    played.push(context.supervised(() => runs.run(played.length)));
  }
  return played;
}

slow.each([false, true])('most commands complete, and some stay half done (fifo: %s)', (fifo) => {
  const right = walks(true, fifo, 30);
  const total = (outcome: 'ok' | 'info'): number =>
    right.reduce((sum, { world }) => sum + (recorderOf(world)?.outcomes()[outcome] ?? 0), 0);
  expect(right.flatMap(({ violation }) => violation ?? [])).toEqual([]);
  expect(total('ok')).toBeGreaterThan(total('info'));
  expect(walks(false, fifo, 150).at(-1)?.violation?.invariant).toBe('history/linearizable');
});

slow('a client leaves a node without a role after two failures in a row', async () => {
  const submit = `submit(command, { sequence }) {
    assert.equal(seen.push(sequence), 2 - (sequence % 2));
    if (seen.length === 2) decisions.push(sequence);
    return false;
  }`;
  const workload = { clients: 1, limit: 4 };
  // Two nodes get two commands each, and so disagree.
  const { text } = await run(moduleWith('const seen = [];', submit), { workload });
  expect(text).toContain('✗ consensus/agreement');
});
