/** The line below a lesson's title that says whether the shown run is broken on purpose. */
import type { JSX } from 'preact';
import { runOf } from '../model/lesson.ts';
import { active, lesson, pane } from './app-state.ts';
import { beat, lessonRun } from './lesson-state.ts';

export function RuleLine(): JSX.Element | null {
  const playing = lesson.value;
  if (playing === null) return null;
  const isChanged = active.value === 1;
  if (isChanged && !hasSameMutants()) {
    const added = pane.value?.store.header.mutants.flatMap((id) => playing.bugs[id] ?? []) ?? [];
    if (added.length > 0) {
      return <Line kind="broken" head="Broken on purpose." text={`The bug: ${added.join(' ')}`} />;
    }
    return playing.broken && <Line kind="changed" head="A changed run." text="" />;
  }
  if (playing.broken === null) return null;
  const { rule, bugs } = playing.broken;
  if (!isChanged && runOf(playing, beat.value) === 'restored') {
    return (
      <Line kind="restored" head="Rule restored." text={rule ?? 'The same run, without the bug.'} />
    );
  }
  // Until the question is answered, the rule would give the answer away.
  const isSecret = beat.value <= playing.beats.findIndex(({ isQuestion }) => isQuestion);
  const named = rule === null ? `The bug: ${bugs.join(' ')}` : `Missing rule: ${rule}`;
  const text = isSecret ? 'One rule is missing in this run.' : named;
  return <Line kind="broken" head="Broken on purpose." text={text} />;
}

/** Whether the shown run has the mutants of the lesson's first run. */
function hasSameMutants(): boolean {
  const [shown, first] = [pane.value, lessonRun('first')].map((one) => one?.store.header.mutants);
  return shown !== undefined && shown.length > 0 && shown.join() === first?.join();
}

interface LineProps {
  readonly kind: 'broken' | 'restored' | 'changed';
  readonly head: string;
  readonly text: string;
}

function Line({ kind, head, text }: LineProps): JSX.Element {
  return (
    <p class={`rule-line ${kind}`} role="status">
      <b>{head}</b> {text}
    </p>
  );
}
