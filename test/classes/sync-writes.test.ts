/** A crash can follow each `writeSync`, and undoes all that the class did after a lost one. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { run } = classProject();

/** A sync takes 10 ms, and the classes begin to write at 100 ms. */
function crashAt(ms: number): object {
  return {
    cluster_config: { nodes: 1 },
    disk: { sync_ms: 10 },
    faults: [{ at: `${ms}ms`, crash: 'n1', for: '100ms' }],
  };
}

slow('a crash separates the second write from the third', async () => {
  const source = moduleWith(`assert.notEqual(host.disk.read(), 2, 'half done');
    setTimeout(() => { [1, 2, 3].forEach(host.disk.writeSync); decisions.push(1); }, 100);`);
  expect((await run(source, crashAt(125))).text).toContain('half done');
});

const loneRaft = (store: string): string => `export default ({ id, disk, send }) => {
  const saved = disk.read() ?? { term: 0, log: [] };
  let role = 'follower', commitIndex = 0;
  setTimeout(() => {
    saved.term++;
    disk.writeSync(saved);
    role = 'leader';
    saved.log.push({ term: saved.term, command: Math.random() });
    ${store};
    commitIndex = saved.log.length;
  }, 100);
  return { receive() {}, observe: () => ({ ...saved, role, commitIndex }) };
};`;

slow.each([
  ['disk.writeSync(saved)', 105, 0],
  ['disk.writeSync(saved)', 115, 0],
  ["send(id, 'Append'); disk.writeSync(saved)", 115, 0],
  ['disk.write(saved)', 115, 1],
])('a lone Raft that commits after `%s`, with a crash at %i ms', async (store, ms, code) => {
  const outcome = await run(loneRaft(store), crashAt(ms));
  expect(outcome).toMatchObject({ code });
  expect(outcome.text).not.toContain('warning:');
});

slow('a state is judged if the run ends during its write', async () => {
  const fields = { disk: { sync_ms: 10 }, duration: '105ms' };
  expect((await run(loneRaft(''), fields)).text).toContain('✗ raft/election-safety');
});
