/** Right classes whose nodes do not always take part, and their wrong siblings. */
import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { temporaryFolder } from '../cli/harness.ts';
import { writeClass, type RightClass } from '../corpus/right-class.ts';
import { SMALL_CLASSES } from '../corpus/small/index.ts';
import { unfolded } from '../helpers/shown.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith } from './project.ts';

const { run, search } = classProject();
const ID = 'liveness/every-member-decides';
const FLAGS = ['-n10', '--shrink-attempts', '1', '--strategy', 'stalls'];

function sourceOf(name: string): string {
  const [subject] = writeClass(temporaryFolder(), SMALL_CLASSES[name] as RightClass);
  return readFileSync(subject?.protocol as string, 'utf8');
}

const sleeping = sourceOf('sleeping-raft');
const viewstamped = sourceOf('viewstamped');
const ASLEEP = { schedule: ['run 2s'] };

slow.each([
  ['a Raft that any node can wake', sleeping, ASLEEP],
  ['Viewstamped Replication', viewstamped, {}],
])('%s has no stall', async (_, source, fields) => {
  const { code, text } = await search(source, fields, FLAGS);
  expect(code, text).toBe(0);
  expect(text).not.toContain('warning');
});

slow.each([
  [
    'only a leader wakes',
    sleeping.replace(/submit\(command\) \{\s*/, "$& if (role === 'leader') "),
    ASLEEP,
    'no running node',
  ],
  [
    'recovery never ends',
    viewstamped.replace('answers.size < quorum', 'answers.size < nodes.length'),
    { invariants: [ID] },
    'decides a new command, but',
  ],
])('a stall is found if %s', async (_, source, fields, message) => {
  const { text } = await search(source, fields, FLAGS.with(0, '-n200'));
  expect(text).toContain(`✗ ${ID}`);
  expect(text).toContain(message);
});

slow('a fault that never ends leaves progress untested, with a warning', async () => {
  const fields = { faults: [{ at: '100ms', loss: 0.05 }] };
  const { code, text } = await search(sleeping, fields, ['-n4']);
  expect(code, text).toBe(0);
  expect(unfolded(text)).toMatch(
    /warning: no run gave liveness\/every-member-decides.*end the faults/,
  );
});

slow.each([
  ['', 0],
  ['if (type === "get") return null;', 1],
])('a class that observes only a quorum is judged by its clients: %s', async (flaw, exit) => {
  const register = `submit({ type, key, value }) {
    ${flaw}
    if (type === 'get') return data[key] ?? null;
    data[key] = value;
    return null;
  }, observe: () => ({ quorum: 1 })`;
  const fields = { cluster_config: { nodes: 1 }, workload: { clients: 1 }, duration: '200ms' };
  const { code, text } = await run(moduleWith('const data = {};', register), fields);
  expect(code, text).toBe(exit);
});

slow.each([
  [false, 0],
  [true, 3],
])('agreement that no run has tested, with strict: %s, exits with %i', async (strict, exit) => {
  const alone = moduleWith("if (host.id === 'n1') decisions.push(1);");
  const { code, text } = await search(alone, { strict }, ['-n4']);
  expect(code, text).toBe(exit);
});

slow.each([
  ['wipe', false],
  ['crash', true],
])('after a %s, a Raft that stores nothing is told to store: %s', async (fault, isTold) => {
  const forgetful = sleeping.replace('disk.read()', 'null');
  const schedule = ['run 1s', `${fault} {followers}`, 'restart n1 n2 n3', 'run 10ms'];
  const { text } = await run(forgetful, { schedule, duration: '1100ms' });
  expect(/store (?:the term|entries)|✗/.test(unfolded(text)), text).toBe(isTold);
});

slow('the host tells a restart, even with an empty disk', async () => {
  const source = moduleWith(
    'decisions.push(1);',
    'observe: () => ({ decisions, again: host.isRestart })',
  ).concat('export const invariants = { first: (nodes) => nodes.every((one) => !one.again) };');
  expect((await run(source, { schedule: ['run 1s'] })).code).toBe(0);
  expect((await run(source, { schedule: ['wipe n1', 'restart n1'] })).code).toBe(1);
});
