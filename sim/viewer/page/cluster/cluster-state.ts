/** The state behind the cluster view: whether it is open, and the replayed world at the cursor. */
import { computed, effect, signal, untracked, type Signal } from '@preact/signals';
import type { Edit } from '../../fork/edit.ts';
import type { Probed } from '../../fork/request.ts';
import { isPlaying, pane, panes } from '../app-state.ts';
import { edits, forkAt, isRunning, onward, runFork } from '../fork-state.ts';
import type { TracePane } from '../pane.ts';
import { ask } from '../worker-client.ts';

/** More lanes than this need the whole width. */
const MOST_LANES = 8;

/** Null until the user chooses. */
const choice: Signal<boolean | null> = signal(null);
export const isClusterOpen = computed(() => choice.value ?? isOpenByDefault());

function isOpenByDefault(): boolean {
  const [first, second] = panes.value;
  if (first === undefined || second !== undefined) return false;
  const { protocol, nodes, clients } = first.store.header;
  return protocol !== 'programs' && nodes.length + clients.length <= MOST_LANES;
}

export function toggleCluster(): void {
  choice.value = !isClusterOpen.value;
}

/** Forks the run at the cursor with one edit, and stays in the cluster view. */
export function forkWith(run: TracePane, edit: Edit): void {
  if (isRunning.value) return;
  choice.value = true;
  isPlaying.value = false;
  edits.value = [edit];
  forkAt.value = run.step.value;
  onward.value = 'run';
  void runFork(run);
}

/** Later steps are not replayed: sending their events to the worker would stall the page. */
const LAST_STEP = 20_000;

interface Replay {
  readonly id: number;
  /** How many events the worker has. */
  sent: number;
  /** The latest answer, or why there is none. */
  readonly result: Signal<Probed | string | null>;
}

const replays = new WeakMap<TracePane, Replay>();
let nextId = 0;
const isBusy = signal(false);

function replayOf(run: TracePane): Replay {
  const replay = replays.get(run) ?? { id: nextId++, sent: 0, result: signal(null) };
  replays.set(run, replay);
  return replay;
}

/** Why the run cannot be replayed up to the cursor; null if it can. */
export function replayProblem(run: TracePane): string | null {
  if (run.store.header.protocol === 'programs') return 'Node.js programs cannot run in a browser';
  if (run.store.first > 0) return 'this page holds only the end of the run';
  if (run.step.value > LAST_STEP) return `the page replays only the first ${LAST_STEP} steps`;
  const result = replayOf(run).result.value;
  return typeof result === 'string' ? result : null;
}

/** The latest replayed world. Its `step` lags behind the cursor while the worker is busy. */
export function replayed(run: TracePane): Probed | null {
  const result = replayOf(run).result.value;
  return typeof result === 'string' || replayProblem(run) !== null ? null : result;
}

/**
 * The disk of each node. An entry is null if the disk is empty, and undefined if the node has not
 * crashed or its disk is not known.
 */
export function disksOf(run: TracePane): readonly unknown[] {
  const world = replayed(run);
  if (world === null) return [];
  const then = run.states.at(world.step);
  return run.cluster.value.map(({ status, incarnation }, i) => {
    const isSameCrash = then[i]?.status === 'down' && then[i].incarnation === incarnation;
    return status === 'down' && isSameCrash ? world.nodes[i]?.disk : undefined;
  });
}

/** Whether a node is Byzantine at the cursor. */
export function isByzantine(run: TracePane, node: number): boolean {
  const since = run.store.summary.byzantineFrom.get(run.nameOf(node)) ?? Infinity;
  return since <= run.step.value || replayed(run)?.nodes[node]?.isByzantine === true;
}

/** One request at a time, so that a moving cursor does not queue up steps. */
effect(() => {
  const run = pane.value;
  if (run === null || isBusy.value || replayProblem(run) !== null) return;
  if (replayed(run)?.step !== run.step.value) untracked(() => void replayTo(run));
});

async function replayTo(run: TracePane): Promise<void> {
  const { store } = run;
  const replay = replayOf(run);
  const step = run.step.value;
  const events = store.slice(replay.sent, step + 1);
  replay.sent += events.length;
  isBusy.value = true;
  const shown = panes.value.map((one) => replayOf(one).id);
  const { header, start } = store;
  const answer = await ask({ type: 'probe', run: replay.id, shown, header, start, events, step });
  replay.result.value = answer.type === 'failed' ? answer.problem : answer;
  isBusy.value = false;
}
