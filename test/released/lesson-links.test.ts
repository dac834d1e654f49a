/** A link to a beat of 0.13.0 opens the same step of the same run, whatever its number is now. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { lessonsIn, play } from '../../sim/report/viewer/lessons.ts';
import { linkedBeat, runOf, stepOf, type RunName } from '../../sim/report/viewer/model/lesson.ts';
import { slow } from '../helpers/slow.ts';

/** The event of each beat, by lesson and run. */
const released = JSON.parse(
  readFileSync(new URL('lessons-0.13.0.json', import.meta.url), 'utf8'),
) as Record<string, Record<RunName, number[]>>;

slow('every lesson keeps its id, and every link its picture', async () => {
  const all = await lessonsIn(join(import.meta.dirname, '../../scenarios'));
  for (const [id, { first, restored }] of Object.entries(released)) {
    const entry = all.find((one) => one.id === id);
    if (entry === undefined) throw new Error(`${id} is gone`);
    const played = await play(entry);
    const { lesson } = played;
    const hasStep = (run: RunName, step: number) =>
      step < ((run === 'first' ? played : played.restored)?.events ?? 0);
    const steps = [...first, ...restored];
    for (const [i, step] of steps.entries()) {
      const place = `${id} beat ${i + 1}`;
      const at = linkedBeat(lesson, { beat: i + 1, step }, hasStep) ?? NaN;
      expect(runOf(lesson, at), place).toBe(i < first.length ? 'first' : 'restored');
      // The caption is that of this step, or of the nearest one before it.
      const later = lesson.beats.slice(at).filter(({ run }) => run === runOf(lesson, at));
      const passed = later.filter(({ event }) => (event ?? 0) <= step);
      expect(passed.at(-1)?.event ?? stepOf(lesson, at), place).toBe(stepOf(lesson, at));
    }
    const end = { beat: steps.length + 1 };
    expect(linkedBeat(lesson, end, hasStep), id).not.toBeNull();
    expect(linkedBeat(lesson, { ...end, step: steps.at(-1) ?? 0 }, hasStep), id).not.toBeNull();
  }
});
