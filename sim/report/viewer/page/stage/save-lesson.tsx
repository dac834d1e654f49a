/** Saves the run on the stage as a lesson. */
import { save } from '../actions.ts';
import { openPane, showNotice } from '../app-state.ts';
import { canFork, forked } from '../fork-state.ts';
import type { TracePane } from '../pane.ts';
import { story } from '../story-state.ts';
import { ask } from '../worker-client.ts';
import { recorded, remark } from './live-state.ts';

const FILE = 'lesson.yaml';

/** Without a pane, it saves the live session. */
export function SaveLesson({ pane }: { pane: TracePane | null }) {
  const run = () => (pane === null ? saveSession() : saveRun(pane, showNotice));
  return (
    <button type="button" id="save-lesson" onClick={() => void run()}>
      save as a lesson
    </button>
  );
}

async function saveSession(): Promise<void> {
  const done = await recorded();
  const pane = done && openPane(FILE, done.bytes);
  if (pane !== null) await saveRun(pane, (text) => void (remark.value = text));
}

async function saveRun(pane: TracePane, tell: (text: string) => void): Promise<void> {
  const { header, footer, count, violation } = pane.store;
  // The header of a fork has the scenario of the original run.
  const fork = forked.value?.done;
  const forkText = fork?.hash === footer?.hash ? fork?.yaml : null;
  const canRun = canFork(pane) && header.protocol !== 'programs';
  const answer = await ask({
    type: 'lesson',
    text: forkText ?? header.scenario.text,
    seed: header.seed,
    story: story.value?.pane === pane ? story.value.lines : [],
    ending: canRun ? { events: count, invariant: violation?.invariant } : null,
  });
  if (answer.type === 'failed') return tell(answer.problem);
  save(FILE, answer.text);
  tell(`Saved. Write its captions, then: schism view --lessons ${FILE}`);
}
