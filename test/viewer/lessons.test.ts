/** Every shipped lesson is short, has an answer, and has an event for each beat. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { packageVersion } from '../../sim/package/index.ts';
import { answer } from '../../sim/viewer/fork/fork.ts';
import { lessonsIn, play } from '../../sim/viewer/lessons.ts';
import { cli } from '../cli/harness.ts';
import { applyAttempt } from '../../sim/viewer/model/lesson.ts';
import { openStore } from '../../sim/viewer/model/store.ts';

const all = await lessonsIn(join(import.meta.dirname, '../../scenarios'));

test('there are at least twenty lessons, and the command line lists them', async () => {
  expect(all.length).toBeGreaterThanOrEqual(20);
  const { out, code } = await cli(['view', '--lessons']);
  expect(code).toBe(0);
  for (const { id, lesson } of all) expect(out).toMatch(new RegExp(`${id} .*${lesson.title}`));
});

test.each(all.map((entry) => [entry.id, entry] as const))('%s', async (_id, entry) => {
  const { lesson } = entry;
  expect(lesson.question, 'it asks before it shows').toBeDefined();
  expect(lesson.answer, 'one choice is right').toBeDefined();
  expect(lesson.try.length, 'it ends with something to change').toBeGreaterThan(0);
  expect(lesson.source.length, 'it names its source').toBeGreaterThan(0);
  expect(lesson.beats.filter(({ pause }) => pause).length).toBeLessThanOrEqual(1);
  const played = await play(entry);
  expect(played.events).toBeLessThanOrEqual(80);
  const moments = played.lesson.beats.map(({ event }) => event ?? -1);
  expect(moments).toHaveLength(lesson.beats.length);
  expect(moments, 'the beats occur in order').toEqual(
    moments.filter((event) => event >= 0).toSorted((a, b) => a - b),
  );
  const violation = openStore(played.bytes).store?.violation;
  if (violation?.event !== undefined) expect(moments.at(-1)).toBe(violation.event);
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
  entry.lesson.try
    .filter(({ replace }) => replace !== undefined)
    .map(({ say, replace, by = '' }) => [entry.id, say, { entry, replace, by }] as const),
);

test.each(attempts)('%s: %s', async (id, say, { entry, replace = '', by }) => {
  const text = applyAttempt(entry.text, { say, replace, by, shows: null });
  expect(text, 'the words are there').not.toBeNull();
  const seed = /^seed: (.*)$/m.exec(text ?? '')?.[1] ?? '1';
  const run = answer({ type: 'run', text: text ?? '', file: id, seed }, packageVersion());
  const before = answer({ type: 'run', text: entry.text, file: id, seed: '1' }, packageVersion());
  if (run.type === 'failed' || before.type === 'failed') throw new Error(JSON.stringify(run));
  const outcome = ({ hash, violation }: typeof run) => [hash, violation?.message];
  expect(outcome(run), 'something else happens').not.toEqual(outcome(before));
  // Without the mutant, nothing is violated.
  if (by === 'mutants: []') expect(run.violation).toBeNull();
});

test('every lesson that shows a bug offers the run without it', () => {
  const broken = all.filter(({ text }) => /^mutants:/m.test(text));
  for (const { id, lesson } of broken) {
    expect(
      lesson.try.some(({ by }) => by === 'mutants: []'),
      id,
    ).toBe(true);
  }
});
