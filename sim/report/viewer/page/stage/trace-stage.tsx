/** A trace on the stage: a lesson, a failure, or a run of programs. Each action forks it. */
import { useSignal } from '@preact/signals';
import { useLayoutEffect } from 'preact/hooks';
import { milliseconds } from '../../../../trace/index.ts';
import type { Edit } from '../../fork/edit.ts';
import { membersOf } from '../../model/lanes.ts';
import { sceneAtBeat } from '../../model/lesson.ts';
import { withLostValue } from '../../model/lost-votes.ts';
import { sentencesAt } from '../../model/sentences.ts';
import { sequenceAt } from '../../model/sequence.ts';
import { isElectionTimer, type Scene, type SceneNode } from '../../model/scene.ts';
import { cutsAt, lampsAt, messagesAt, withNodes } from '../../model/trace-scene.ts';
import { active, go, isPlaying, lesson, notice } from '../app-state.ts';
import { CourseLinks } from '../course-links.tsx';
import { describeEvent } from '../../model/describe-event.ts';
import { canFork, forget, forkProblem, forkWith, isRunning } from '../fork-state.ts';
import { LessonBar } from '../lesson-bar.tsx';
import { beat, explainedPart, focused, isAsking, isNarrating, toBeat } from '../lesson-state.ts';
import type { TracePane } from '../pane.ts';
import { replayed, replayProblem, stillScene } from '../replayed.ts';
import { RuleLine } from '../rule-line.tsx';
import { nameOfRun } from '../title.tsx';
import { Keyed } from './action-bar.tsx';
import { backToLive } from './explain.ts';
import { isLive } from './live-state.ts';
import { shortened } from './messages.tsx';
import { narrated, Narration } from './narration.tsx';
import { clock, isAtRest, isStageOpen, jumpTo, shownStep } from './playhead.ts';
import { SaveLesson } from './save-lesson.tsx';
import { areFaultsOpen, type Controls } from './selection.ts';
import { SequenceDiagram } from './sequence-diagram.tsx';
import { Stage } from './stage.tsx';

/** A lesson explains the violation itself, so the first sentence is enough. */
const harmText = (message: string) =>
  lesson.value === null ? message : message.replace(/(?<=\.) .*/s, '');

function sceneOf(pane: TracePane, step: number): Scene {
  const { store } = pane;
  const world = replayed(pane);
  const timeOf = (index: number) => (index < store.first ? 0 : store.event(index).at);
  const [now, then] = [timeOf(step), timeOf(Math.min(step + 1, store.count - 1))];
  const timerOf = (node: number): SceneNode['timer'] => {
    const timer = world?.nodes[node]?.timers.find(isElectionTimer);
    if (timer === undefined) return null;
    const whole = Math.max(1, timer.deadline - timer.setAt);
    return { name: timer.name, left: (timer.deadline - now) / whole, rate: (then - now) / whole };
  };
  const still = stillScene(pane, step);
  return {
    ...still,
    nodes: still.nodes.map((node, i) => ({ ...node, timer: timerOf(i) })),
    messages: messagesAt(store, pane.effects.value, step).map((one) => withLostValue(pane, one)),
    // The replay may still stand at a later step.
    cuts: world && world.step <= step ? world.cuts : cutsAt(store, step),
    lamps: lampsAt(store, still.violation !== null),
    violation: still.violation && harmText(still.violation),
  };
}

export function TraceStage({ pane }: { pane: TracePane }) {
  const step = Math.max(pane.store.first - 1, shownStep.value);
  const controls: Controls = {
    // The stage offers the other actions only in a live session.
    act: (...actions) => forkWith(pane, step, actions as Edit[]),
    freeze() {
      isPlaying.value = false;
      go(step);
    },
    isLive: false,
    offersByzantine: false,
    takesRequests: pane.store.header.protocol !== 'programs',
  };
  // A notice or a refusal is about the step at which it appeared.
  useLayoutEffect(() => {
    // A lesson says in its own words how a fork ends.
    if (lesson.peek() !== null && active.peek() === 1) notice.value = '';
    const first = pane.step.peek();
    return pane.step.subscribe((cursor) => {
      if (cursor !== first) [notice.value, forkProblem.value] = ['', null];
    });
  }, [pane]);
  const isReplayed = replayProblem(pane) !== null || replayed(pane)?.step === step;
  const members = membersOf(pane.store);
  const whole = withNodes(sceneOf(pane, step), members);
  const scene = lesson.value === null ? whole : sceneAtBeat(lesson.value, beat.value, whole);
  const hasDiagram = useSignal(lesson.value?.diagram === true);
  const sequence = hasDiagram.value && sequenceAt(pane, pane.effects.value, members, step);
  const isCalm =
    isAsking.value || (lesson.value !== null && active.value === 0 && !areFaultsOpen.value);
  return (
    <Stage
      scene={scene}
      beat={lesson.value === null ? undefined : beat.value}
      part={explainedPart.value}
      hidden={lesson.value?.hide}
      diagram={
        sequence && <SequenceDiagram scene={scene} sequence={sequence} panel={pane.store.panel} />
      }
      clock={clock}
      controls={canFork(pane) && !isAsking.value ? controls : null}
      focus={focused.value}
      header={<Header pane={pane} />}
      subtitle={<RuleLine />}
      menu={
        <>
          <Keyed keyName="i" run={() => (hasDiagram.value = !hasDiagram.value)}>
            {hasDiagram.value ? 'hide' : 'show'} the message diagram
          </Keyed>
          <SaveLesson pane={pane} />
        </>
      }
      narration={narrated.value === null ? <LessonBar /> : <Narration step={step} />}
      caption={captionOf(pane, step, isCalm)}
      timeline={!isAsking.value && <Timeline pane={pane} isShown={!isCalm} />}
      isSettled={isAtRest.value && isReplayed && !isRunning.value}
    />
  );
}

function Header({ pane }: { pane: TracePane }) {
  const playing = lesson.value;
  const back = () => {
    forget();
    if (playing !== null) toBeat(playing, beat.value);
  };
  return (
    <>
      <CourseLinks />
      <h1 dir="auto">{playing?.title ?? nameOfRun(pane)}</h1>
      {active.value === 1 && (
        <Keyed keyName="q" run={back}>
          back to the first run
        </Keyed>
      )}
      {isLive.value && (
        <Keyed keyName="v" run={backToLive}>
          back to the live cluster
        </Keyed>
      )}
      <Keyed keyName="r" id="events" run={() => (isStageOpen.value = false)}>
        {playing === null ? 'report' : 'events'}
      </Keyed>
    </>
  );
}

function captionOf(pane: TracePane, step: number, isCalm: boolean) {
  if (forkProblem.value !== null) return <span class="bad">{forkProblem.value}</span>;
  if (isRunning.value) return 'running …';
  if (notice.value !== '') return notice.value;
  if (isCalm || narrated.value !== null) return null;
  if (step < pane.store.first) return 'Before the first event.';
  if (lesson.value !== null) return shortened(sentencesAt(pane, step), 230);
  return shortened(describeEvent(pane.store, pane.store.event(step)).text, 230);
}

function Timeline({ pane, isShown }: { pane: TracePane; isShown: boolean }) {
  const { store } = pane;
  const step = pane.step.value;
  const turn = narrated.value?.turn;
  const seek = (to: number) => {
    go(to);
    jumpTo(pane.step.value);
  };
  // The arrows lead through a lesson and its course, unless a fork has interrupted its beats.
  const isInLesson = lesson.value !== null && (active.value === 0 || !isNarrating.value);
  const [before, after] = isInLesson ? 'kj' : ['ArrowLeft', 'ArrowRight'];
  return (
    <div class="bar" role="group" aria-label="timeline" hidden={!isShown}>
      <Keyed keyName=" " id="play" run={() => (isPlaying.value = !isPlaying.value)}>
        {isPlaying.value ? 'freeze' : 'play'}
      </Keyed>
      <Keyed keyName={before as string} run={() => go(step - 1)}>
        step back
      </Keyed>
      <Keyed keyName={after as string} run={() => go(step + 1)}>
        step
      </Keyed>
      <span class="timeline">
        {turn && <i style={{ left: `${(100 * (turn.step + 1)) / store.count}%` }} />}
        <input
          type="range"
          aria-label="step"
          min={store.first - 1}
          max={store.count - 1}
          value={step}
          onInput={({ currentTarget }) => seek(currentTarget.valueAsNumber)}
        />
      </span>
      <span class="time">{milliseconds(pane.event?.at ?? 0).replace(/\.\d+/, '')}</span>
    </div>
  );
}
