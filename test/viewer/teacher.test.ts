/** `view` with a teacher's files: it opens the one that is named, and reports its mistakes. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { lessonFile } from '../../sim/report/viewer/fork/lesson-file.ts';
import { directionOf } from '../../sim/report/viewer/model/direction.ts';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { election, writeFiles } from './teacher.ts';

const folder = mkdtempSync(join(tmpdir(), 'schism-teacher-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const at = (name: string) => join(folder, name);
const view = (name: string, html: string) => cli(['view', '--lessons', name, '--html', at(html)]);

slow('a path never means a shipped lesson', async () => {
  writeFiles(folder, { 'mine/split-vote.yaml': election });
  expect((await view(at('mine/split-vote'), 'own.html')).code).toBe(0);
  expect(readFileSync(at('own.html'), 'utf8').includes('Die erste Wahl')).toBe(true);
  expect((await view('mine/figure-8', 'none.html')).err).toContain('no such file or folder');
  expect((await view('lessons/figure-8', 'ours.html')).code).toBe(0);
  expect((await view(at('mine/split-vote'), 'mine/split-vote.yaml')).err).toContain('reads it');
  expect((await view(at('mine'), 'one.html')).err).toContain('name a folder');
});

slow('the mistakes of all lessons are reported at once, and nothing is written', async () => {
  const broken = readFileSync('scenarios/lessons/vote-forgotten.yaml', 'utf8');
  const restored = election.replace('when: leader elected', '$&\n      restored: true');
  writeFiles(folder, {
    'wrong/a-b.yaml': election.replace('event 0', 'event 99'),
    'wrong/a/b.yaml': election.replace('n1<-n2', 'n1<-n3'),
    'wrong/c.yml': `${election}  try: [{ say: more, replace: 'nodes: 4' }]\n`,
    'wrong/d.yaml': broken.replace(/when: .*/, 'when: event 99'),
    'wrong/e.yaml': restored,
    'wrong/f.yaml': broken.replace(/event 5(?=\n +restored)/, 'event 98'),
    'wrong/g.yaml': `${election}  restore: { replace: 'nodes: 4', by: 'nodes: 5' }\n`,
    'wrong/h.yaml': `${restored}  restore: { replace: 'nodes: 3', by: 'nodes: many' }\n`,
    'wrong/i.yaml': `${broken}    requests: ['put x 1', 'frobnicate x']\n`,
  });
  const { code, err } = await view(at('wrong'), 'pages');
  expect([code, existsSync(at('pages'))]).toEqual([2, false]);
  expect(err).toMatch(/a-b\.yaml:15:.*this never happens/);
  expect(err).toContain('a/b.yaml:9:');
  expect(err).toMatch(/c\.yml:20:.*does not contain this text/);
  expect(err).toMatch(/d\.yaml:.*because of a violation.*both elected/);
  expect(err).toMatch(/e\.yaml:.*no rule is broken/);
  expect(err).toMatch(/f\.yaml:.*this never happens; the run ends with event 7\./);
  expect(err).toMatch(/g\.yaml:20:.*does not contain this text/);
  expect(err).toMatch(/g\.yaml:20:.*no beat shows this run/);
  expect(err).toMatch(/h\.yaml:21:.*with this change: /);
  expect(err.match(/i\.yaml: correct the challenge's request "\w+/g)).toEqual([
    expect.stringContaining('frobnicate'),
  ]);
  expect(err).toContain('would both become wrong-a-b.html');
});

slow('a module that cannot run live is refused', async () => {
  writeFiles(folder, { 'empty.mjs': 'export const one = 1;' });
  const { code, err } = await cli(['view', '--live', at('empty.mjs'), '--html', at('live.html')]);
  expect([code, err]).toEqual([2, expect.stringContaining('exports neither "protocol"')]);
});

test("a node's name does not decide the direction of a caption", () => {
  expect(directionOf('n1 שולח RequestVote לכולם')).toBe('rtl');
  expect(directionOf('n1 stores the value שלום')).toBe('auto');
});

test('a run that its scenario does not repeat is not saved as a lesson', () => {
  const saved = (events: number) =>
    lessonFile({
      type: 'lesson',
      text: election,
      seed: '1',
      story: [],
      ending: { events, invariant: undefined },
    });
  expect([saved(3).type, saved(4).type]).toEqual(['lesson', 'failed']);
});
