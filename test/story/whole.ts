/** What must hold of the story of every short failure. */
import { expect } from 'vitest';
import type { Violation } from '../../sim/engine/index.ts';
import { foldNames, says } from '../../sim/report/story/index.ts';
import type { StoryData, Trace } from '../../sim/trace/index.ts';

/** `violation`: that of the run which the story tells, in today's words. */
export function expectWhole(story: StoryData, trace: Trace, violation: Violation): void {
  const { moments } = story;
  const events = trace.events.filter(({ index }) => index <= violation.event);
  const told = moments.flatMap((line) => line.events ?? []).toSorted((a, b) => a - b);
  expect(told).toEqual(events.map(({ index }) => index));
  const lineOf = (event: number) => moments.find((line) => line.events?.includes(event));

  for (const { event = -1, text } of violation.facts) {
    if (event < 0) continue;
    const line = lineOf(event);
    expect(line?.mark, text).toBeDefined();
    expect(line && says(line, foldNames(text)), text).toBe(true);
  }

  for (const { index, kind, fault, cause = -1, stem, words = '' } of events) {
    const text = lineOf(index)?.text ?? '';
    const wanted = FAULT_WORDS[fault?.kind ?? ''];
    if (wanted !== undefined && fault?.['skipped'] === undefined) expect(text).toMatch(wanted);
    if (kind !== 'message') continue;
    const isLie = events[cause]?.fault?.['told'] !== undefined;
    if (isLie) expect(text).toContain('a lie');
    // Only an election that goes by the book leaves out the types of its messages.
    if (isLie || !text.includes('(votes: ')) expect(text).toContain(stem.split(' ')[1]);
    const term = Number(/\bterm=(\d+)/.exec(words)?.[1]);
    if (term < termBefore(trace, index) && !isLie) expect(text).toMatch(/stale|duplicate|lost/);
  }

  // No line may come before one that sent its message, or that its node saw earlier.
  const placeOf = (event: number) => moments.indexOf(lineOf(event) as (typeof moments)[number]);
  for (const { index, cause = -1, previous = -1 } of events) {
    for (const before of [cause, previous].filter((one) => one >= 0)) {
      expect(placeOf(before), `event ${before} precedes ${index}`).toBeLessThanOrEqual(
        placeOf(index),
      );
    }
  }
}

const FAULT_WORDS: Readonly<Record<string, RegExp>> = {
  crash: /crash/,
  restart: /restart/,
  wipe: /disk/,
  pause: /pause/,
  partition: /split|partition|reach/,
  repeat: /duplicated/,
  lose: /lost/,
};

/** The term of the receiver of an event, as the trace has recorded it. */
function termBefore({ events }: Trace, index: number): number {
  const { actor } = events[index] as Trace['events'][number];
  const patches = events
    .slice(0, index)
    .flatMap(({ changes = [] }) => changes.filter(({ node }) => node === actor))
    .flatMap((change) => change.patches);
  const last = patches.findLast(({ path }) => /^state(?:,currentTerm|,term)?$/.test(path.join()));
  return typeof last?.value === 'number' ? last.value : 0;
}
