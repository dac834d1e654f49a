/** A challenge's parts of the stage. */
import { signal } from '@preact/signals';
import type { ComponentChildren } from 'preact';
import type { Moment } from '../../live/request.ts';
import { countOf, type Challenge } from '../../model/challenge.ts';
import { directionOf } from '../../model/direction.ts';
import { lesson } from '../app-state.ts';
import { isSolved, leaveChallenge, openChallenge, undo } from '../challenge-state.ts';
import { Onward } from '../course-links.tsx';
import { forkProblem } from '../fork-state.ts';
import { Keyed } from './action-bar.tsx';
import { CopyLink, saveSolution } from './copy-link.tsx';
import { challenge, moment } from './live-state.ts';

const isHintShown = signal(false);

/** Null unless a challenge is open. */
export function challengeParts(): {
  header: ComponentChildren;
  narration: ComponentChildren;
} | null {
  if (challenge.value === null || moment.value === null) return null;
  return { header: <Header />, narration: <Task task={challenge.value} shown={moment.value} /> };
}

function Header() {
  return (
    <>
      <button type="button" onClick={leaveChallenge}>
        ← the lesson
      </button>
      <h1 dir="auto">{lesson.value?.title}</h1>
    </>
  );
}

function Task({ task, shown: { past } }: { task: Challenge; shown: Moment }) {
  const rule = task.bug && `Broken on purpose: ${task.bug}`;
  const isOpen = !isSolved.value;
  const used = `Actions: ${countOf(past)} of ${task.maxActions}`;
  return (
    <section class="lesson challenge" aria-label="challenge">
      <div aria-live="polite" id="lesson-text">
        <p class="say" dir={directionOf(task.say)}>
          {!isOpen && <b class="good">✓ Solved: </b>}
          {task.say}
        </p>
        <p>
          <b id="actions-used">
            {isOpen && past.length > 0 ? `${used}, not solved yet. ` : `${used}. `}
          </b>
          <span dir="auto">{isHintShown.value && isOpen ? task.hint : rule}</span>
        </p>
      </div>
      <div class="buttons">
        {isOpen && task.hint !== null && (
          <button type="button" onClick={() => (isHintShown.value = !isHintShown.value)}>
            {isHintShown.value ? 'hide the hint' : 'a hint'}
          </button>
        )}
        {isOpen && (
          <Keyed keyName="z" run={() => undo(task)} isOff={past.length === 0}>
            undo
          </Keyed>
        )}
        <button type="button" onClick={() => void openChallenge(task)}>
          start again
        </button>
        {!isOpen && <CopyLink />}
        {!isOpen && (
          <button type="button" class="primary" onClick={saveSolution}>
            save solution
          </button>
        )}
        {!isOpen && <Onward />}
      </div>
    </section>
  );
}

export function ChallengeOffers() {
  const task = lesson.value?.challenge;
  if (!task) return null;
  const start = async () => {
    forkProblem.value = await openChallenge(task);
  };
  return (
    <button type="button" id="start-challenge" class="primary" onClick={() => void start()}>
      challenge →
    </button>
  );
}
