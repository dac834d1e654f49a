/** A lesson: its beats one by one, among them a question, then changes to try. */
import { directionOf } from '../model/direction.ts';
import { applyChange, runOf, type Attempt, type PlayedLesson } from '../model/lesson.ts';
import { sentencesAt } from '../model/sentences.ts';
import { active, lesson, panes } from './app-state.ts';
import { LiveOffer, Onward } from './course-links.tsx';
import { forkProblem, isRunning, runScenarioText } from './fork-state.ts';
import { beat, isAnswered, isAsking, lessonRun, toBeat, tried } from './lesson-state.ts';
import { Answer, Question } from './question.tsx';
import { ChallengeOffers } from './stage/challenge.tsx';
import { finishAnimation } from './stage/playhead.ts';
import { areFaultsOpen, chosenMessage } from './stage/selection.ts';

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
  // The answer is a screen of its own, but no beat, so that the numbers in links stay.
  const hasAnswer = (index: number) => playing.answer > 0 && beats[index]?.isQuestion === true;
  const showsAnswer = hasAnswer(at) && isAnswered.value;
  const awaitsAnswer = hasAnswer(at) && !isAnswered.value;
  const goOn = () => {
    if (awaitsAnswer) isAnswered.value = true;
    else turnTo(at + 1);
  };
  const goBack = () => {
    if (!showsAnswer) turnTo(at - 1);
    isAnswered.value = !showsAnswer && hasAnswer(at - 1);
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
        {isAsking.value && !showsAnswer && <Question playing={playing} />}
        {showsAnswer && <Answer playing={playing} />}
        {!isAsking.value && !isEnd && <BeatText playing={playing} at={at} />}
        {isEnd && <End playing={playing} />}
      </div>
      <div class="buttons">
        {(at > 0 || showsAnswer) && (
          <button type="button" id="lesson-back" data-key="ArrowLeft" onClick={goBack}>
            ← back
          </button>
        )}
        {!isEnd && (
          <button
            type="button"
            id="lesson-next"
            data-key="ArrowRight"
            class="primary"
            onClick={goOn}
          >
            {awaitsAnswer ? 'answer →' : 'next →'}
          </button>
        )}
        {!isEnd && <span class="quiet">{`${at + 1}/${beats.length}`}</span>}
        {isEnd && <ChallengeOffers />}
        {isEnd && <LiveOffer />}
        {isEnd && <Onward keyName="ArrowRight" />}
      </div>
    </section>
  );
}

function BeatText({ playing, at }: { playing: PlayedLesson; at: number }) {
  const [run] = panes.value;
  const { say = '', event = null } = playing.beats[at] ?? {};
  const isUnwritten = say === '' && run !== undefined && event !== null;
  return (
    <p class="say" dir={directionOf(say)}>
      {isUnwritten ? sentencesAt(run, event) : say}
    </p>
  );
}

function End({ playing }: { playing: PlayedLesson }) {
  return (
    <>
      {playing.try.length === 0 ? (
        <p class="say">
          {playing.challenge && <b>Your turn. </b>}
          {playing.challenge?.say ?? 'The end.'}
        </p>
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
        const text = applyChange(scenario.text, attempt);
        if (text === null) forkProblem.value = `the scenario has no "${attempt.replace}"`;
        else void runScenarioText(run, text).then(() => (tried.value = attempt));
      }}
    >
      try it
    </button>
  );
}
