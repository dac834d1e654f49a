/** The narration of "show me": each step in sentences, and the one at which the rule is missed. */
import { computed, signal } from '@preact/signals';
import { turnOf, type Turn } from '../../live/turn.ts';
import { conflictOf } from '../../model/conflict.ts';
import { effectAt, sentencesAt, type Run } from '../../model/sentences.ts';
import { go, isPlaying, pane } from '../app-state.ts';
import { Keyed } from './action-bar.tsx';
import { jumpTo } from './playhead.ts';

interface Shown {
  readonly broken: Run;
  /** The same schedule with the rule, as far as it is possible. */
  readonly correct: Run;
  /** Null if no rule is switched off. */
  readonly bug: string | null;
  readonly origin: string;
}

export const shownFailure = signal<Shown | null>(null);

/** Null in a fork, and in any other run. */
export const narrated = computed(() => {
  const shown = shownFailure.value;
  if (shown === null || shown.broken !== pane.value) return null;
  return { ...shown, turn: turnOf(shown.broken, shown.correct) };
});

function withRule(correct: Run, { step, differs }: Turn): string {
  if (differs === 'step') return 'this step could not happen';
  if (differs === 'effect') return effectAt(correct, step) || 'nothing would change here';
  const [wrong, right] = differs.words;
  const content = right ? `"${right}" and not "${wrong}"` : 'something else';
  return `this ${differs.message} says ${content}`;
}

/** What happens, and remarks on it. */
function linesAt(step: number): string[] {
  if (narrated.value === null) return [];
  const { broken, correct, turn, bug, origin } = narrated.value;
  if (step < 0) return [bug === null ? 'No rule is switched off.' : `The bug: ${bug}`, origin];
  const { violation, count } = broken.store;
  const facts = step === count - 1 && conflictOf(broken) === null ? (violation?.facts ?? []) : [];
  return [
    sentencesAt(broken, step),
    ...(step === turn?.step
      ? [`▲ Here the missing rule matters. With it, ${withRule(correct, turn)}.`]
      : []),
    ...(facts.length > 0 ? [`In the end: ${facts.map(({ text }) => text).join('; ')}.`] : []),
  ];
}

const MS_A_CHARACTER = 35;

/** The time to read a step; null if the run is not narrated. */
export const narrationMs = (step: number): number | null =>
  narrated.value && MS_A_CHARACTER * linesAt(step).join('').length;

export function Narration({ step }: { step: number }) {
  const turn = narrated.value?.turn?.step;
  const [first, ...remarks] = linesAt(step);
  const toTurn = () => {
    isPlaying.value = false;
    go(turn ?? step);
    jumpTo(turn ?? step);
  };
  return (
    <section class={`lesson ${step === turn ? 'turn' : ''}`} aria-label="narration">
      <div aria-live="polite" id="lesson-text">
        <p class="say">{first}</p>
        {remarks.map((text) => (
          <p key={text}>
            <b>{text}</b>
          </p>
        ))}
      </div>
      <Keyed keyName="g" run={toTurn} isOff={turn === undefined}>
        ▲ the wrong step
      </Keyed>
    </section>
  );
}
