/** The replayed world at the step that the page shows: timers, disks and cut links. */
import { effect, signal, untracked, type Signal } from '@preact/signals';
import type { Probed } from '../fork/request.ts';
import { conflictOf } from '../model/conflict.ts';
import { stateOnDisk } from '../model/grid.ts';
import { nodesOf, type Scene } from '../model/scene.ts';
import { pane, panes } from './app-state.ts';
import type { TracePane } from './pane.ts';
import { shownStep } from './stage/playhead.ts';
import { ask } from './worker-client.ts';

const stepOf = (run: TracePane) =>
  run === pane.value ? Math.max(run.store.first - 1, shownStep.value) : run.step.value;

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
  if (run.store.header.protocol === 'programs') return 'programs cannot run in a browser';
  if (run.store.first > 0) return 'this page holds only the end of the run';
  if (stepOf(run) > LAST_STEP) return `the page replays only the first ${LAST_STEP} steps`;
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
  return run.states.at(stepOf(run)).map(({ status, incarnation }, i) => {
    const isSameCrash = then[i]?.status === 'down' && then[i].incarnation === incarnation;
    return status === 'down' && isSameCrash ? world.nodes[i]?.disk : undefined;
  });
}

/** Whether a node is Byzantine at the cursor. */
export function isByzantine(run: TracePane, node: number): boolean {
  const since = run.store.summary.byzantineFrom.get(run.nameOf(node)) ?? Infinity;
  return since <= stepOf(run) || replayed(run)?.nodes[node]?.isByzantine === true;
}

/** The nodes and their logs after a step, without what moves. A crashed node shows its disk. */
export function stillScene(run: TracePane, step: number): Scene {
  const { store, states } = run;
  const { panel, header, violation } = store;
  const disks = disksOf(run);
  const cluster = states.at(step).map((node, i) => {
    if (disks[i] === undefined) return node;
    return { ...node, state: stateOnDisk(panel, states.at(-1)[i]?.state, disks[i]) };
  });
  const more = (node: number) => ({ isByzantine: isByzantine(run, node), timer: null });
  const isViolated = violation !== null && step >= Math.min(violation.event, store.count - 1);
  return {
    protocol: header.protocol,
    at: step,
    ...nodesOf(panel, header.nodes, cluster, more),
    clients: header.clients,
    messages: [],
    cuts: [],
    lamps: [],
    violation: isViolated ? violation.message : null,
    conflict: isViolated ? conflictOf(run) : null,
  };
}

/** One request at a time, so that a moving cursor does not queue up steps. */
effect(() => {
  const run = pane.value;
  if (run === null || isBusy.value || replayProblem(run) !== null) return;
  if (replayed(run)?.step !== stepOf(run)) untracked(() => void replayTo(run));
});

async function replayTo(run: TracePane): Promise<void> {
  const { store } = run;
  const replay = replayOf(run);
  const step = stepOf(run);
  const events = store.slice(replay.sent, step + 1);
  replay.sent += events.length;
  isBusy.value = true;
  const shown = panes.value.map((one) => replayOf(one).id);
  const trace = { header: store.header, start: store.start };
  const answer = await ask({ type: 'probe', run: replay.id, shown, ...trace, events, step });
  replay.result.value = answer.type === 'failed' ? answer.problem : answer;
  isBusy.value = false;
}
