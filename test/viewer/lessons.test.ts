/** Every shipped lesson is short, has an answer, and has an event for each beat. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { packageVersion } from '../../sim/support/package/index.ts';
import { answer } from '../../sim/report/viewer/fork/fork.ts';
import { chapters } from '../../sim/report/viewer/chapters.ts';
import { lessonsIn, play } from '../../sim/report/viewer/lessons.ts';
import { cli } from '../cli/harness.ts';
import { applyChange } from '../../sim/report/viewer/model/lesson.ts';
import { Effects } from '../../sim/report/viewer/model/causes.ts';
import { States } from '../../sim/report/viewer/model/states.ts';
import type { Store } from '../../sim/report/viewer/model/store.ts';
import { messagesAt } from '../../sim/report/viewer/model/trace-scene.ts';
import { opened } from './examples.ts';
import { cures, promises, type Promised } from './exercises.ts';
import { outcomeOf } from './outcome.ts';
import { unexplained } from './unexplained.ts';
import { slow } from '../helpers/slow.ts';

const all = await lessonsIn(join(import.meta.dirname, '../../scenarios'));
const nameOf = (id: string) => id.replace(/^.*\//, '');

/** How the run looks before its first event, and after each. */
function outcomesOf(store: Store): string[] {
  const states = new States(store);
  return Array.from({ length: store.count + 1 }, (_, i) => outcomeOf(store, i - 1, states));
}

function expectKept({ ends, never }: Promised, store: Store): void {
  expect(outcomeOf(store)).toMatch(ends);
  if (never !== undefined) expect(outcomesOf(store).filter((one) => never.test(one))).toEqual([]);
}

test('there are at least twenty lessons, and the command line lists them', async () => {
  expect(all.length).toBeGreaterThanOrEqual(20);
  const { out, code } = await cli(['view', '--lessons']);
  expect(code).toBe(0);
  for (const { id, lesson } of all)
    expect(out.split('\n').find((line) => line.startsWith(`${id} `))).toContain(lesson.title);
  expect(out).toMatch(/view --lessons all\n$/);
});

test('the chapters name every lesson once', () => {
  expect(all.map(({ id }) => id)).toEqual(chapters.flatMap(({ lessons }) => lessons));
});

test.each(all.map((entry) => [entry.id, entry] as const))('%s', async (_id, entry) => {
  const { lesson } = entry;
  expect(lesson.question, 'it asks before it shows').toBeDefined();
  expect(lesson.answer, 'one choice is right').toBeDefined();
  expect(lesson.try[0] ?? lesson.challenge, 'it ends with something to do').toBeDefined();
  expect(lesson.source.length, 'it names its source').toBeGreaterThan(0);
  expect(lesson.beats.filter(({ pause }) => pause).length).toBeLessThanOrEqual(1);
  const long = lesson.beats.filter(({ say }) => say.trim().split(/[.?!][")]?\s/).length > 2);
  expect(long, 'a caption has at most two sentences').toEqual([]);
  expect(lesson.summary?.trim(), 'it has one sentence for the index').toMatch(/^[^.?!]+\.$/);
  const played = await play(entry);
  const { beats } = played.lesson;
  const told = beats.filter(({ run }) => run === 'first');
  expect(told.at(-1)?.isQuestion, 'a beat answers the question').toBeUndefined();
  for (const [name, run] of Object.entries({ first: played, restored: played.restored })) {
    if (run === null) continue;
    const own = beats.filter((beat) => beat.run === name);
    expect(run.events).toBeLessThanOrEqual(80);
    expect(run.moments, 'each beat occurs').toHaveLength(
      own.filter((one) => !one.isQuestion).length,
    );
    const store = opened(run.bytes);
    const left = messagesAt(store, new Effects(store), store.count - 1);
    const leftOver = left.filter((one) => one.heldAt === undefined && one.identity !== null);
    expect(leftOver, 'no message is left over').toEqual([]);
    const { violation } = store;
    if (violation?.event !== undefined) expect(run.moments.at(-1)).toBe(violation.event);
  }
  // The restored run repeats faults that the first run has explained.
  const store = opened(played.bytes);
  const first = { ...played.lesson, beats: told };
  expect(unexplained({ store, states: new States(store) }, first)).toEqual([]);
});

const broken = all.filter(({ subject, lesson }) => subject.scenario.mutants[0] ?? lesson.rule);

test.each(broken.map((entry) => [entry.id, entry] as const))(
  '%s names its broken rule, asks about the correct protocol, and ends without the harm',
  async (id, entry) => {
    const { lesson, bytes, restored } = await play(entry);
    expect(lesson.broken?.rule).toMatch(/\.$/);
    expect(lesson.question).toMatch(/\bcorrect\b/);
    expect(lesson.beats.at(-1)?.run).toBe('restored');
    const [first, cured] = [opened(bytes), opened(restored?.bytes ?? bytes)];
    const cure = cures[nameOf(id)];
    if (cure === undefined) throw new Error('state its cure in test/viewer/exercises.ts');
    expect(cured.violation).toBeNull();
    expectKept(cure, cured);
    expect(outcomeOf(first), 'the broken run ends otherwise').not.toBe(outcomeOf(cured));
    if (cured.header.nodes.length > first.header.nodes.length) return;
    // At the question, the missing rule has not changed the picture yet.
    const asked = lesson.beats.find(({ isQuestion }) => isQuestion)?.event ?? -1;
    const picture = (outcome: string) => outcome.replace(/ \| (?:answers .*|[^|]*)$/, '');
    expect(outcomesOf(cured).map(picture)).toContain(picture(outcomeOf(first, asked)));
  },
);

test.each([
  ['equivocating-primary', 'it sends x=1 to n2', ['n1 n2 x=1', 'n1 n3 x=2', 'n1 n4 x=2']],
  ['intro-majority', 'n3 has no value', ['n3 n2 no value', 'n4 n2 value 1']],
  ['money-in-flight-lost', 'sends markers', ['n2 n1 payment', 'n1 n2 marker', 'n1 n3 marker']],
])('%s shows the messages of its caption "%s"', async (name, words, expected) => {
  const { bytes, lesson } = await play(all.find(({ id }) => id.endsWith(name)) as (typeof all)[0]);
  const store = opened(bytes);
  const step = lesson.beats.find(({ say }) => say.includes(words))?.event ?? 0;
  const messages = messagesAt(store, new Effects(store), step);
  const shown = messages.map(({ from, to, carries }) => `n${from + 1} n${to + 1} ${carries}`);
  expect(new Set(shown)).toEqual(new Set(expected));
});

test('a schedule that starves the heartbeats shows effects that no beat explains', async () => {
  const entry = all.find(({ id }) => id === 'lessons/split-brain') as (typeof all)[0];
  const text = entry.text.replace('- expire n3 election', '- skip 2s');
  const changed = await openScenario(text, entry.file, catalogue);
  if (!changed.ok) throw new Error('the changed scenario is invalid');
  const { bytes, lesson } = await play({ ...entry, text, subject: changed.open });
  const store = opened(bytes);
  expect(unexplained({ store, states: new States(store) }, lesson).join()).toMatch(/n2 election/);
});

test('a lesson comes after its prerequisites', () => {
  const places = new Map(all.map(({ id }, i) => [id, i]));
  for (const [i, { id, lesson }] of all.entries()) {
    for (const needed of lesson.needs) {
      expect(places.get(needed), `${id} needs ${needed}`).toBeLessThan(i);
    }
  }
});

const attempts = all.flatMap((entry) =>
  entry.lesson.try.map((attempt, i) => [entry.id, attempt.say, { entry, attempt, i }] as const),
);

slow.each(attempts)('%s: %s', (id, _say, { entry, attempt: { replace = null, by = '' }, i }) => {
  const promised = promises[nameOf(id)]?.[i];
  if (promised === undefined) throw new Error('state its outcome in test/viewer/exercises.ts');
  const text = applyChange(entry.text, { replace, by });
  expect(text, 'the words are there').not.toBeNull();
  const seed = /^seed: (.*)$/m.exec(text ?? '')?.[1] ?? '1';
  const run = answer({ type: 'run', text: text ?? '', file: id, seed }, packageVersion());
  if (run.type === 'failed') throw new Error(run.problem);
  expectKept(promised, opened(run.bytes));
});
