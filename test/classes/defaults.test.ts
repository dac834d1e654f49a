/** A test of a Raft class that has only its nodes, and perhaps clients. */
import { expect } from 'vitest';
import { unfolded } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { exampleIn } from './example-raft.ts';
import { classProject } from './project.ts';

const { folder, search } = classProject();

type Edit = readonly [string, string];

const CLIENTS = { workload: { clients: 2, operations: { kind: 'map', keys: 3 } } };
const CONFIRMED = 'raft/confirmed-write-committed';

async function outcomeOf(edits: readonly Edit[], fields: object, runs = 40) {
  const flags = [`-n${runs}`, '--shrink-attempts', '1'];
  const { code, text } = await search(exampleIn(folder, ...edits), fields, flags);
  return { code, text: unfolded(text) };
}

slow('a write that is confirmed before its commit fails at the answer', async () => {
  const appends = '      this.#append(command);';
  const early = `${appends} if ('key' in command) answer(null);`;
  const { code, text } = await outcomeOf([[appends, early]], CLIENTS);
  expect(code, text).toBe(1);
  expect(text).toMatch(new RegExp(`✗ ${CONFIRMED}: .* which is not committed`));
});

slow('a write whose entry another has replaced fails at the answer', async () => {
  const check = 'waiting?.term !== this.#termAt(this.lastApplied)';
  const blind = 'waiting === undefined';
  const fields = { ...CLIENTS, skip: ['history/linearizable'] };
  const { code, text } = await outcomeOf([[check, blind]], fields, 400);
  expect(code, text).toBe(1);
  expect(text).toMatch(new RegExp(`✗ ${CONFIRMED}: .* which another entry has replaced`));
});

slow('the right Raft passes the check of its answers', async () => {
  const { code, text } = await outcomeOf([], { ...CLIENTS, invariants: [CONFIRMED] });
  expect(code, text).toBe(0);
});

slow('a named check of progress keeps the checks of safety', async () => {
  const edit = ['lead < 0 || ', ''] as const;
  const { code, text } = await outcomeOf([edit], { invariants: ['raft/liveness'] }, 200);
  expect(code, text).toBe(1);
  expect(text).not.toContain('✗ raft/liveness');
});

slow('a Raft that only elects passes with advice', async () => {
  const edit = ['this.log.push({ term: this.term, command });', ''] as const;
  const { code, text } = await outcomeOf([edit], {});
  expect(code, text).toBe(0);
  expect(text).toContain('the servers elect leaders, but no log had an entry');
});

slow('a Raft with timeouts of 30 s passes', async () => {
  const edits: Edit[] = [
    ['HEARTBEAT_MS = 100', 'HEARTBEAT_MS = 10_000'],
    ['ELECTION_MS = 300', 'ELECTION_MS = 30_000'],
  ];
  const { code, text } = await outcomeOf(edits, { duration: '300s' }, 60);
  expect(code, text).toBe(0);
  expect(text).not.toContain('untested');
});

const ALONE = { cluster_config: { nodes: 1 } };

slow("a user's rule does not judge the commands of the default check of progress", async () => {
  const source = `export default () => {
      const decisions = [];
      const submit = ({ key, value }) => void decisions.push({ key, value });
      return { receive() {}, submit, observe: () => ({ decisions }) };
    };
    const hasShortKeys = ({ decisions }) => decisions.every(({ key }) => key.length === 1);
    export const invariants = { 'only submitted keys': (nodes) => nodes.every(hasShortKeys) };`;
  const { text } = await search(source, { ...ALONE, bounds: { crashes: 0 } });
  expect(text).not.toContain('✗');
  expect(text).toContain('no violation');
});

slow.each([
  [1, 3, 'a long timeout might end it'],
  [12, 0, 'a pending timer that is too long to wait for might still end'],
])('a stall behind a very long timer in view %i exits with %i', async (view, exit, told) => {
  const source = `export default ({ disk }) => {
      const [decisions, hasRestarted] = [[], disk.read() !== null];
      disk.writeSync(true);
      function submit() {
        setTimeout(() => {}, 1_800_000);
        if (!hasRestarted) decisions.push(decisions.length);
      }
      return { receive() {}, submit, observe: () => ({ decisions, view: ${view} }) };
    };`;
  // After 12 views and ten minutes, a timeout that doubles may be that long.
  const fields = { ...ALONE, schedule: ['run 10m'], duration: '11m' };
  const { code, text } = await search(source, fields, ['-n60']);
  expect(unfolded(text)).toContain(told);
  expect(code, text).toBe(exit);
});
