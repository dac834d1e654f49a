/** `consensus/same-data` fails replicas that make different data of the same entries. */
import { expect } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { exampleIn } from './example-raft.ts';
import { classProject } from './project.ts';

const { folder, run, search } = classProject();

const NAMED = { invariants: ['consensus/same-data'] };
const SEARCH = ['-n40', '--shrink-attempts', '1'];

const exampleWith = (find: string, replace: string) => exampleIn(folder, [find, replace]);

const LOADS = 'this.snapshot = saved?.snapshot ?? empty;';
const INSTALLS = 'this.snapshot = snapshot;';

slow.each([
  ['a restart', LOADS, 'this.snapshot = { ...(saved?.snapshot ?? empty), data: {} };'],
  ['an installed snapshot', INSTALLS, 'this.snapshot = { ...snapshot, data: this.data };'],
])(
  'a Raft that loses its data in %s fails, unless it skips the check',
  async (_, find, replace) => {
    const source = exampleWith(find, replace);
    const { code, text } = await search(source, {}, SEARCH);
    expect(code, text).toBe(1);
    expect(text).toMatch(/✗ consensus\/same-data: .* first at appliedData\.\w+/);
    expect((await search(source, { skip: NAMED.invariants }, SEARCH)).code).toBe(0);
  },
);

slow('the right Raft passes, and keeps its default invariants', async () => {
  const source = exampleWith(LOADS, LOADS);
  expect((await search(source, NAMED, SEARCH)).code).toBe(0);
  expect((await run(source, NAMED)).text).toMatch(/holds +raft\/log-matching/);
});

/** Each node decides `a` and then `b`, at its own time. `data` is made of `applied`. */
function learnerWith(data: string, fields = 'lastApplied: applied.length'): string {
  return `export default ({ id }) => {
    const applied = [];
    const learn = (value, ms) => setTimeout(() => applied.push(value), ms * Number(id[1]));
    learn('a', 10); learn('b', 20);
    const observe = () => ({ decisions: applied, ${fields}, appliedData: ${data} });
    return { receive() {}, observe };
  };`;
}

const IN_ANY_ORDER = "(id === 'n2' ? applied.toReversed() : applied)";

slow.each([
  ['keys in another order', `new Map(${IN_ANY_ORDER}.map((key) => [key, 1]))`, 0],
  ['a set in another order', `new Set(${IN_ANY_ORDER})`, 0],
  ['a node without data', "id === 'n3' ? null : applied", 0],
  ['a list in another order', IN_ANY_ORDER, 1],
  ['data that never changes', '{}', 3],
])('decisions that give %s', async (_, data, code) => {
  expect(await run(learnerWith(data), NAMED)).toMatchObject({ code });
});

slow('the report has the first key that differs, also if the nodes pass it in turn', async () => {
  const data = '{ z: 0, deep: { b: applied.length === 1 ? id : 0, a: 1 } }';
  const { text } = await run(learnerWith(data), NAMED);
  expect(text).toContain('n1 and n2 had different data after entry 1, first at appliedData.deep.b');
  expect(text).toContain('n1 had appliedData.deep.b = "n1" after entry 1');
});

slow('a class that does not say what it has applied is a mistake', async () => {
  const { code, text } = await run(learnerWith('applied', 'view: 0'), NAMED);
  expect(code).toBe(2);
  expect(text).toContain('needs lastApplied');
});

slow.each([
  ['a crash has lost the first', '105ms', false],
  ['the first was stored', '115ms', true],
])('a sole node applies another entry after a restart, if %s', async (_, at, fails) => {
  const source = `export default ({ disk }) => {
    let data = [];
    setTimeout(() => { disk.writeSync(1); data = [Math.random()]; }, 100);
    const observe = () => ({ decisions: [1], lastApplied: data.length, appliedData: data });
    return { receive() {}, observe };
  };`;
  const faults = [{ at, crash: 'n1', for: '100ms' }];
  const fields = { ...NAMED, cluster_config: { nodes: 1 }, disk: { sync_ms: 10 }, faults };
  expect((await run(source, fields)).text.includes('✗')).toBe(fails);
});
