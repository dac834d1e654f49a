/** The edits that the user collects for a fork, and the fork's result. */
import { signal, type Signal } from '@preact/signals';
import type { Edit, Continuation } from '../fork/edit.ts';
import type { ForkDone, WorkerAnswer } from '../fork/request.ts';
import { identityOf, isAsPlayed } from '../../../trace/index.ts';
import { divergence, go, openPane, showNotice, show, showBeside, panes, tab } from './app-state.ts';
import { isPlaying, source } from './app-state.ts';
import type { TracePane } from './pane.ts';
import { isStageOpen, jumpTo } from './stage/playhead.ts';
import { ask, askServer } from './worker-client.ts';

export const edits: Signal<readonly Edit[]> = signal([]);
/** The event after which the edits happen, or null for the event at the cursor. */
export const forkAt: Signal<number | null> = signal(null);
export const onward: Signal<Continuation> = signal('run');
export const isRunning = signal(false);
export const forkProblem: Signal<string | null> = signal(null);
/** The result of the last fork, kept so that the user can save it. */
export const forked: Signal<{ readonly done: ForkDone; readonly at: number } | null> = signal(null);

/** The scenario as the user has edited it; null if it is unchanged. */
export const draft: Signal<string | null> = signal(null);

/** The default way to continue. Scripted and untimed runs follow their original events. */
export function defaultContinuation({ store }: TracePane): Continuation {
  const isScript = /^schedule:/m.test(store.header.scenario.text);
  return isScript || isAsPlayed(store.header, isScript) ? 'follow' : 'run';
}

const runsPrograms = ({ store }: TracePane) => store.header.protocol === 'programs';

/** A scenario that names a module by its path. The page has no YAML parser. */
const NAMES_MODULE = /^[^#\n]*\b(?:protocol|state_machine)"?:\s*["']?\.{0,2}\//m;

/** A fork needs the beginning of the run, its code, and for programs a server that runs them. */
export function canFork(pane: TracePane): boolean {
  if (pane.store.first > 0) return false;
  if (runsPrograms(pane)) return source.value.forkToken !== undefined;
  return source.value.own !== undefined || !NAMES_MODULE.test(pane.store.header.scenario.text);
}

/** Forks the run after a step, and lets it continue by itself. */
export function forkWith(pane: TracePane, step: number, list: readonly Edit[]): void {
  if (isRunning.value) return;
  isPlaying.value = false;
  [edits.value, forkAt.value, onward.value] = [list, step, 'run'];
  void runFork(pane);
}

export function addEdit(edit: Edit, at: number): void {
  if (forkAt.value !== null && forkAt.value !== at) edits.value = [];
  forkAt.value = at;
  edits.value = [...edits.value, edit];
  tab.value = 'fork';
}

/** Drops the message that arrives at the cursor. The run forks just before its arrival. */
export function dropThis(pane: TracePane): void {
  const { event } = pane;
  if (event === null) return;
  onward.value = defaultContinuation(pane);
  edits.value = [];
  addEdit({ type: 'drop', event: identityOf(event) }, event.index - 1);
}

export async function runFork(pane: TracePane): Promise<void> {
  const { store } = pane;
  const { footer } = store;
  const at = forkAt.value ?? pane.step.value;
  isRunning.value = true;
  forkProblem.value = null;
  const answer = await (runsPrograms(pane) ? askServer : ask)({
    type: 'fork',
    header: store.header,
    start: store.start,
    before: store.slice(0, at + 1),
    edits: edits.value,
    onward: onward.value,
    after: onward.value === 'follow' ? store.slice(at + 1, store.count) : [],
    end: footer
      ? { counters: footer.counters, endsFaults: footer.endsFaults, verdicts: footer.verdicts }
      : undefined,
  });
  isRunning.value = false;
  take(answer, `fork at ${at}`, at, true);
}

/** The seed for an edited scenario: the scenario's if the user changed it, otherwise the run's. */
export function seedFor({ store: { header } }: TracePane, text: string): string {
  const own = seedIn(text);
  return own === null || own === seedIn(header.scenario.text) ? header.seed : own;
}

function seedIn(text: string): string | null {
  return /^seed: *(['"]?)(.+?)\1 *(?:#.*)?$/m.exec(text)?.[2] ?? null;
}

/** Runs an edited scenario, and leaves it in the editor. */
export async function runScenarioText(
  pane: TracePane,
  text: string,
  seed = seedFor(pane, text),
): Promise<void> {
  isRunning.value = true;
  forkProblem.value = null;
  draft.value = text;
  const { file } = pane.store.header.scenario;
  const answer = await ask({ type: 'run', text, file, seed });
  isRunning.value = false;
  take(answer, `${file}, edited`, -1, false);
}

function take(answer: WorkerAnswer, name: string, at: number, stays: boolean): void {
  if (answer.type === 'failed') {
    forkProblem.value = answer.problem;
    return;
  }
  const second = openPane(name, answer.bytes);
  if (second === null) return;
  forked.value = { done: answer, at };
  showBeside(second);
  if (!isStageOpen.value) go(stays ? at + 1 : (divergence.value ?? second.step.value));
  else {
    // The stage shows the effect of all edits, or plays a changed scenario from the difference on.
    const fired = edits.value.filter(({ type }) => type === 'expire').length;
    go(stays ? at + edits.value.length + fired : (divergence.value ?? 0) - 1);
    jumpTo(second.step.value);
    if (!stays) go(second.store.count - 1);
  }
  const { violation, events, notes } = answer;
  const end =
    violation === null ? 'no invariant is violated' : `${violation.invariant} is violated`;
  // Show only the first clause of each note. The fork panel has the rest.
  showNotice([`${name}: ${events} events, ${end}`, ...notes.map(firstClause)].join('. '));
}

const firstClause = (note: string) => note.replace(/; .*$/s, '');

export function forget(): void {
  const [first] = panes.value;
  edits.value = [];
  forkAt.value = null;
  forked.value = null;
  forkProblem.value = null;
  if (first !== undefined) show([first]);
}
