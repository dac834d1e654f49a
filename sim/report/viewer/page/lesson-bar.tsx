/** A lesson: its beats one by one, among them a question, then changes to try. */
import { signal } from '@preact/signals';
import { directionOf } from '../model/direction.ts';
import { applyAttempt, runOf, type Attempt, type PlayedLesson } from '../model/lesson.ts';
import { sentencesAt } from '../model/sentences.ts';
import { active, lesson, panes, source } from './app-state.ts';
import { forkProblem, isRunning, runScenarioText } from './fork-state.ts';
import { beat, guess, isAsking, lessonRun, toBeat, tried } from './lesson-state.ts';
import { ChallengeOffers } from './stage/challenge.tsx';
import { finishAnimation } from './stage/playhead.ts';
import { areFaultsOpen, chosenMessage } from './stage/selection.ts';

const isHintShown = signal(false);

export function LessonBar() {
  const playing = lesson.value;
  if (playing === null) return null;
  const { beats } = playing;
  const at = beat.value;
  const isEnd = at >= beats.length;
  const turnTo = (to: number) => {
    areFaultsOpen.value = false;
    chosenMessage.value = null;
    finishAnimation();
    toBeat(playing, to);
    // The stage cannot move from a step of one run to a step of another.
    if (runOf(playing, to) !== runOf(playing, at)) finishAnimation();
  };
  if (!isEnd && active.value === 1) {
    return (
      <section class="lesson" aria-label="lesson">
        <div id="lesson-text">
          <p class="say">You have changed the run. Play it, or go back to the first run.</p>
        </div>
      </section>
    );
  }
  return (
    <section class="lesson" aria-label="lesson">
      <div aria-live="polite" id="lesson-text" dir="auto">
        {isAsking.value && <Question playing={playing} />}
        {!isAsking.value && !isEnd && <BeatText playing={playing} at={at} />}
        {isEnd && <End playing={playing} />}
      </div>
      <div class="buttons">
        {at > 0 && (
          <button
            type="button"
            id="lesson-back"
            data-key="ArrowLeft"
            onClick={() => turnTo(at - 1)}
          >
            ← back
          </button>
        )}
        {!isEnd && (
          <button
            type="button"
            id="lesson-next"
            data-key="ArrowRight"
            class="primary"
            onClick={() => turnTo(at + 1)}
          >
            {isAsking.value ? 'show me →' : 'next →'}
          </button>
        )}
        {!isEnd && <span class="quiet">{`${at + 1}/${beats.length}`}</span>}
        {isEnd && <ChallengeOffers />}
        {isEnd && <Onward />}
      </div>
    </section>
  );
}

/** Leads to the next lesson, or from the last one back to the index. */
function Onward() {
  const { course } = source.value;
  if (course === undefined) return null;
  return (
    <a class="next" href={course.next?.href ?? course.index} title={course.next?.title}>
      {course.next === null ? 'all lessons →' : 'next lesson →'}
    </a>
  );
}

function Question({ playing }: { playing: PlayedLesson }) {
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

/** The text of a beat. The last beat of the run that has the question also answers it. */
function BeatText({ playing, at }: { playing: PlayedLesson; at: number }) {
  const { beats } = playing;
  const [run] = panes.value;
  const { say = '', event = null } = beats[at] ?? {};
  const isUnwritten = say === '' && run !== undefined && event !== null;
  const askedIn = beats.find(({ isQuestion }) => isQuestion)?.run;
  return (
    <>
      {runOf(playing, at) === 'restored' && (
        <p class="restored good">The same run, with the rule restored</p>
      )}
      <p class="say" dir={directionOf(say)}>
        {isUnwritten ? sentencesAt(run, event) : say}
      </p>
      {at === beats.findLastIndex((one) => one.run === askedIn) && <Answer playing={playing} />}
    </>
  );
}

const asSentence = (text: string): string =>
  /\p{Sentence_Terminal}$/u.test(text) ? text : `${text}.`;

function Answer({ playing }: { playing: PlayedLesson }) {
  const { choices, answer } = playing;
  const right = choices[answer - 1];
  if (right === undefined) return null;
  const isRight = guess.value === answer;
  const wrong = isRight || guess.value === null ? undefined : choices[guess.value - 1];
  return (
    <p class="answer">
      {wrong && <b>Your guess: </b>}
      {wrong && `${asSentence(wrong)} `}
      <b class="good">{isRight ? '✓ You were right: ' : 'The answer: '}</b>
      {asSentence(right)}
    </p>
  );
}

function End({ playing }: { playing: PlayedLesson }) {
  return (
    <>
      {playing.try.length === 0 ? (
        <p class="say">The end.</p>
      ) : (
        <p>
          <b>Your turn.</b> Guess first, then run it:
        </p>
      )}
      <ul class="attempts">
        {playing.try.map((one) => (
          <li key={one.say}>
            {one.replace !== null && <TryIt attempt={one} />}
            <span>
              {one.say}
              {tried.value === one && one.shows !== null && <b> {one.shows}</b>}
            </span>
          </li>
        ))}
      </ul>
      {forkProblem.value !== null && (
        <p role="alert" class="bad">
          {forkProblem.value}
        </p>
      )}
      {playing.source.length > 0 && <p class="quiet">Source: {playing.source.join(' · ')}</p>}
    </>
  );
}

/** Makes the change and runs the scenario beside the lesson's own run. */
function TryIt({ attempt }: { attempt: Attempt }) {
  const run = lessonRun('first');
  if (run === undefined) return null;
  const { scenario } = run.store.header;
  return (
    <button
      type="button"
      class="try"
      aria-label={`try it: ${attempt.say}`}
      disabled={isRunning.value}
      title={`${attempt.replace} → ${attempt.by}`}
      onClick={() => {
        const text = applyAttempt(scenario.text, attempt);
        if (text === null) forkProblem.value = `the scenario has no "${attempt.replace}"`;
        else void runScenarioText(run, text).then(() => (tried.value = attempt));
      }}
    >
      try it
    </button>
  );
}
