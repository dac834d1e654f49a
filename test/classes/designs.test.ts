/** Right classes of less usual designs are not accused, and their wrong siblings are. */
import { expect } from 'vitest';
import { unfolded } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { run } = classProject();

/** n1 is a witness, and gets the entry first. n2 leads, and n3 gets the command `ofThird`. */
function withWitness(ofThird: string, dataOfWitness: string): string {
  return `export default ({ id }) => {
    const entry = { n1: {}, n2: { command: 'x' }, n3: { command: '${ofThird}' } }[id];
    const state = { role: id === 'n2' ? 'leader' : 'follower', term: 1, commitIndex: 0, log: [] };
    const data = { lastApplied: 0, appliedData: id === 'n1' ? ${dataOfWitness} : {} };
    setTimeout(() => state.log.push({ term: 1, ...entry }), 100 * id.slice(1));
    setTimeout(() => (state.commitIndex = data.lastApplied = 1), 500);
    return { receive() {}, observe: () => ({ ...state, ...data }) };
  };`;
}

slow.each([
  ['x', 'null', null],
  ['y', 'null', 'n2 and n3'],
  ['x', '{}', 'n1 and n2'],
])('n3 has the command %s, and n1 the data %s', async (command, data, differing) => {
  const { code, text } = await run(withWitness(command, data));
  expect(code, text).toBe(differing === null ? 0 : 1);
  if (differing !== null) expect(text).toContain(`raft/log-matching: ${differing} have an entry`);
});

/** The entry of the first write is replaced. The next term commits `again`, and then it answers. */
function proposingAgain(first: string, again: string): string {
  return `export default () => {
    const state = { role: 'leader', term: 1, commitIndex: 0, log: [] };
    const submit = (write) => new Promise((answer) => {
      if (write.type !== 'put' || state.log.length > 0) return;
      state.log.push({ term: 1, command: ${first} });
      setTimeout(() => {
        const log = [{ term: 2, command: 'no-op' }, { term: 2, command: ${again} }];
        Object.assign(state, { term: 2, commitIndex: 2, log });
        answer(null);
      }, 10);
    });
    return { receive() {}, submit, observe: () => state };
  };`;
}

slow.each([
  ['in another wrapper', "{ attempt: 'first', write }", "{ attempt: 'second', write }", false],
  ['in an encoding', "'c0ffee'", "'decade'", false],
  ['not at all', "{ attempt: 'first', write }", "'no-op'", true],
])('a replaced write is proposed again %s', async (_how, first, again, fails) => {
  const { text } = await run(proposingAgain(first, again), {
    cluster_config: { nodes: 1 },
    workload: { clients: 4, operations: { kind: 'map', keys: 1 } },
    skip: ['history/linearizable'],
  });
  expect(text.includes('✗'), text).toBe(fails);
  expect(unfolded(text).includes('which another entry has replaced')).toBe(fails);
});

slow.each([
  ['assert.ifError(error)', false],
  ['assert.fail()', true],
])('a node stops with `%s` after a failed write', async (stop, fails) => {
  const body = `decisions.push(1);
    const write = () => host.disk.write(1).catch((error) => ${stop});
    if (performance.now() === 0) setTimeout(write, 1500);`;
  const faults = [{ at: '1s', disk: { nodes: ['n1'], problem: 'failing' }, for: '1s' }];
  const { code, text } = await run(moduleWith(body), { faults, duration: '3s' });
  expect(code, text).toBe(fails ? 1 : 0);
});
