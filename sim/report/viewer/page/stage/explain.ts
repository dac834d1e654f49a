/** Plays a failure of the live cluster step by step: one that a search finds, or the user's own. */
import { batch } from '@preact/signals';
import type { Searched } from '../../live/request.ts';
import { isPlaying, lesson, openPane, show, source } from '../app-state.ts';
import { reducedMotion } from '../theme.ts';
import {
  breakable,
  challenge,
  isFrozen,
  isSearching,
  remark,
  request,
  setup,
} from './live-state.ts';
import { shownFailure } from './narration.tsx';
import { isStageOpen, jumpTo } from './playhead.ts';

/** Searches slice by slice, so that the user can stop it, and plays the failure. */
export async function showMe(): Promise<void> {
  [isFrozen.value, isSearching.value, remark.value] = [true, true, 'Searching …'];
  const wanted = setup.value;
  for (let slice = 0; ; slice++) {
    const answer = await request({ type: 'search', setup: wanted, slice });
    if (!isSearching.value || setup.value !== wanted) return;
    if (answer.type !== 'searched') break;
    const runs = answer.runs.toLocaleString('en');
    const { isOver, isFound = false } = answer;
    const end = isFound ? `found a failure in ${runs} runs` : `found no failure in ${runs} runs`;
    remark.value = isOver ? `The search ${end}.` : `Searching: ${runs} runs …`;
    const what = isFound ? 'This is its shortest form.' : 'This one is stored with the bug.';
    play(answer, `${remark.value} ${what}`);
    if (answer.isOver) break;
  }
  isSearching.value = false;
}

/** Plays the session, in which a lamp is red, without the steps that its failure does not need. */
export async function explain(): Promise<void> {
  [isSearching.value, remark.value] = [true, 'Leaving out the steps that do not matter …'];
  const answer = await request({ type: 'explain' });
  if (isSearching.value && answer.type === 'searched') {
    remark.value = '';
    play(answer, answer.isFound ? 'This is the shortest form of your run.' : 'This is your run.');
  }
  isSearching.value = false;
}

function play({ shortest, correct: withRule }: Searched, origin: string): void {
  const run = shortest && openPane('the shortest failure', shortest.bytes);
  const correct = withRule && openPane('with the rule', withRule.bytes);
  if (!run || !correct) return;
  const bug = breakable.value.find(({ id }) => id === setup.value.mutant)?.description;
  shownFailure.value = { broken: run, correct, bug: bug ?? challenge.value?.bug ?? null, origin };
  // The beats of a challenge's lesson are about another run.
  lesson.value = null;
  run.go(-1);
  show([run]);
  isStageOpen.value = true;
  jumpTo(-1);
  isPlaying.value = !reducedMotion.matches;
}

export function backToLive(): void {
  batch(() => {
    isPlaying.value = false;
    show([]);
    lesson.value = source.value.lesson ?? null;
  });
}
