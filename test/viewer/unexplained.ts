/** Finds the effects on the stage that the next beat of a lesson does not mention. */
import type { PlayedLesson } from '../../sim/report/viewer/model/lesson.ts';
import { nodesAt, type Run } from '../../sim/report/viewer/model/sentences.ts';

const CUT = /partition|\bcut\b/;
const FAULTS: Readonly<Record<string, RegExp>> = {
  crash: /crash/,
  pause: /pause/,
  partition: CUT,
  isolate: CUT,
};

export function unexplained(run: Run, { beats }: PlayedLesson): string[] {
  const problems: string[] = [];
  for (let step = 0; step < run.store.count; step++) {
    const said = beats.find(({ event }) => (event ?? -1) >= step)?.say ?? '';
    const need = (what: string, words: RegExp, node = '') => {
      if (!words.test(said) || !said.includes(node)) problems.push(`${step}: ${what}`);
    };
    const { fault, stem, actor } = run.store.event(step);
    const words = FAULTS[fault?.kind ?? ''];
    if (words !== undefined) need(stem, words);
    const before = nodesAt(run, step - 1);
    const [old, now] = [before[actor], nodesAt(run, step)[actor]];
    if (old === undefined || now === undefined) continue;
    const isChallenge =
      / (?:election|view-change)$/.test(stem) && before.some(({ leads }) => leads);
    if (isChallenge) need(stem, /times? out/, now.name);
    if (old.leads && !now.leads) need(`${now.name} steps down`, /steps down/, now.name);
  }
  return problems;
}
