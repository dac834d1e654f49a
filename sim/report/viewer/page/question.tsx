/** A lesson's question, and then its answer. */
import { signal } from '@preact/signals';
import type { JSX } from 'preact';
import { directionOf } from '../model/direction.ts';
import type { PlayedLesson } from '../model/lesson.ts';
import { guess } from './lesson-state.ts';

const isHintShown = signal(false);

export function Question({ playing }: { playing: PlayedLesson }): JSX.Element {
  const { question, choices, hint } = playing;
  return (
    <fieldset class="question" dir={directionOf(question ?? '')}>
      <legend class="say">{question}</legend>
      {choices.map((text, i) => (
        <label key={text}>
          <input
            type="radio"
            name="answer"
            checked={guess.value === i + 1}
            onChange={() => (guess.value = i + 1)}
          />
          <span>{text}</span>
        </label>
      ))}
      {hint !== null && (
        <p>
          {isHintShown.value ? (
            hint
          ) : (
            <button type="button" onClick={() => (isHintShown.value = true)}>
              a hint
            </button>
          )}
        </p>
      )}
    </fieldset>
  );
}

const asSentence = (text: string): string =>
  /\p{Sentence_Terminal}$/u.test(text) ? text : `${text}.`;

/** It comes before the run goes on, because a broken run would seem to contradict a right guess. */
export function Answer({ playing }: { playing: PlayedLesson }): JSX.Element {
  const { question, choices, answer, broken } = playing;
  const isRight = guess.value === answer;
  const wrong = isRight || guess.value === null ? undefined : choices[guess.value - 1];
  return (
    <div class="answer">
      <p dir={directionOf(question ?? '')}>{question}</p>
      <p class="say">
        {wrong !== undefined && (
          <span>
            <b class="bad">✗ Your guess: </b>
            {`${asSentence(wrong)} `}
          </span>
        )}
        <span>
          <b class="good">{isRight ? '✓ You are right: ' : '✓ The answer: '}</b>
          {asSentence(choices[answer - 1] ?? '')}
        </span>
      </p>
      {broken?.rule && (
        <p>
          <b>The rule: </b>
          {broken.rule} <b>The run that follows breaks this rule.</b>
        </p>
      )}
    </div>
  );
}
