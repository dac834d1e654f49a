/** The course's Raft is told with one line for each step. The stored runs state their seeds. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { abridged } from '../../sim/programs/story/raft-messages.ts';
import { cli, temporaryFolder } from '../cli/harness.ts';
import { expectGolden } from '../helpers/golden.ts';
import { slow } from '../helpers/slow.ts';

const folder = temporaryFolder();
const TERMINAL = { isTty: true, columns: 80, env: { NO_COLOR: '1', SCHISM_PROGRESS: '0' } };
/** Of a report's 50 rows, the headline, the facts and the next steps take the others. */
const MOST_ROWS = 36;

slow.each([
  ['snapshot-term', 'this.termAt(this.lastApplied)]', 'this.currentTerm]'],
  ['leader-sessions', 'machine.sessions[client] = {', "if (this.role === 'leader') $&"],
])('the story of %s fits on a page', async (name, right, wrong) => {
  const course = join(folder, name);
  const scenario = join(course, 'stages', 'run.yaml');
  const solution = readFileSync('test/outside/course/solution.ts', 'utf8');
  cpSync('test/examples/raft-course', course, { recursive: true });
  cpSync(`test/story/course/${name}.yaml`, scenario);
  writeFileSync(join(course, 'package.json'), '{ "type": "module" }');
  writeFileSync(join(course, 'raft.ts'), solution.replace(right, wrong));

  const { code, out, err } = await cli([scenario, '--no-trace'], TERMINAL);
  expect(code, out + err).toBe(1);
  const rows = out.split('\n');
  const first = rows.findIndex((row) => /^ +0 ms {2}/.test(row));
  const story = rows.slice(first, rows.indexOf('', first));
  expectGolden(`course-${name}.txt`, `${story.join('\n')}\n`);
  expect(story.length).toBeLessThanOrEqual(MOST_ROWS);
});

test.each([
  ['Vote term=1 from=a', false, 'Vote term=1'],
  ['Vote from=b votedFor=a of={x=1 from=a y=2}', false, null],
  ['Put text="x from=a y"', true, null],
  ['Append entries=1 [{term=1 text="] "}] commit=0', true, 'Append entries=1 commit=0'],
  ['Append entries=1 [{term=1}] commit=0', false, null],
  ['from=a', false, null],
])('a message from a loses only what its line says: %s', (message, isAppended, brief) => {
  expect(abridged(message, 'a', isAppended)).toBe(brief ?? message);
});

test('any other text stays as it is (seed 1)', () => {
  const unit = fc.constantFrom('"', '\\', '[', ']', '{', '}', ' ', '\n', 'x=a');
  const stays = fc.property(fc.string({ unit }), (text) => abridged(text, 'a', true) === text);
  expect(fc.check(stays, { seed: 1 }).counterexample).toBeNull();
});
