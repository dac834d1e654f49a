/** Saved schedules still run, although messages and the syncs of classes have changed. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { classProject, moduleWith } from '../classes/project.ts';
import { runText } from '../helpers/scenario-run.ts';
import { slow } from '../helpers/slow.ts';

const text = readFileSync(new URL('../released/hashed-steps.yaml', import.meta.url), 'utf8');
const seed = 'museum 4/3';

test('it leads to the violation that it led to', () => {
  expect(runText(text, seed).violation?.invariant).toBe('transactions/validity');
});

test('a wrong hash of a message that has not changed is refused', () => {
  expect(() => runText(text.replace('Prepared#b', 'Prepared#c'), seed)).toThrow('step 6:');
});

test('an earlier hash does not choose between different messages', () => {
  const two = `name: two steps on one link
protocol: two-phase-commit
options: { shards: [n2] }
cluster_config: { nodes: 2 }
disk: { sync_ms: 0 }
schedule:
  - request n1 put x 1
  - request n1 put y 2
  - n2<-n1 Execute#99b60cb1
`;
  expect(() => runText(two, seed)).toThrow('step 2:');
  expect(() => runText(two.replace('  - request n1 put y 2\n', ''), seed)).not.toThrow();
});

const { run } = classProject();

slow.each([
  ['0.9.0', 2, 'ask()', 0],
  ['0.10.0', 3, 'ask()', 0],
  ['0.9.0', 2, 'host.disk.write(4).then(ask)', 0],
  ['0.10.0', 4, 'host.disk.write(4).then(ask)', 0],
  ['no release', 2, '', 2],
])('a class of %s has %i syncs for three `writeSync` and `%s`', async (_, syncs, next, code) => {
  const source = moduleWith(`decisions.push(1);
    const ask = () => host.send('n2', { type: 'Ask' });
    setTimeout(function stand() { [1, 2, 3].forEach(host.disk.writeSync); ${next} }, 100);`);
  const disk = Array.from({ length: syncs }, () => 'deliver n1 disk');
  const schedule = ['fire n1 stand', ...disk, 'deliver n2<-n1 Ask'];
  const outcome = await run(source, { schedule });
  expect(outcome.code, outcome.text).toBe(code);
});
