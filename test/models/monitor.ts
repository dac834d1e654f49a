/** Compares an incremental monitor with a definition that reads the whole history. */
import assert from 'node:assert/strict';
import { clone, nodeName } from '../../sim/engine/index.ts';
import type { Finding, Forkable, Invariant, NodeView, WorldView } from '../../sim/engine/index.ts';
import type { Trial } from './property.ts';

/** A signature with any other tag is forged. */
export const VALID_TAG = 0;
const isSigned: WorldView['isSigned'] = ({ tag }) => tag === VALID_TAG;

/** A node after an event. It is immutable, and a history is a list of these. */
export interface Moment {
  readonly node: number;
  readonly incarnation: number;
  readonly isUp: boolean;
}

export interface MonitorModel<State extends Moment> {
  readonly invariant: Invariant;
  readonly options?: object;
  readonly initial: readonly State[];
  /** A random next state of a node, or null if the attempt has led to none. */
  next(before: State, nodes: readonly State[], history: readonly State[]): State | null;
  show(state: State): Pick<NodeView, 'state' | 'durable'>;
  /** Whether a history without a violation has one once `latest` is added. */
  violates(history: readonly State[], latest: State): boolean;
  /**
   * What the monitor must remember of this state. Its hash must change with each new fact, or an
   * exhaustive search would skip states. Null once the monitor may have forgotten something.
   */
  remembers?(state: State): readonly string[] | null;
}

/** Real nodes change their logs in place, so a monitor must not keep one that it was shown. */
function damageLogs({ state }: NodeView): void {
  for (const value of Object.values(state ?? {}) as (Partial<Forkable> | null)[]) {
    value?.damage?.(() => 0);
  }
}

function textOf({ message, witness, facts }: Finding): string {
  const lines = facts.map(({ event, node, text }) => `  ${event ?? '-'} ${node}: ${text}`);
  return [typeof witness === 'string' ? `${message} [${witness}]` : message, ...lines].join('\n');
}

/**
 * The monitor is forked before each event. An event that violates the invariant is taken back, as
 * are some others, so a history goes on past many violations and shows what forks wrongly share.
 */
export function compareMonitor<State extends Moment>(
  trial: Trial,
  model: MonitorModel<State>,
): void {
  const { invariant, initial, options } = model;
  const nodeIds = initial.map(({ node }) => nodeName(node));
  const viewOf = (moment: State): NodeView => {
    const { node: index, incarnation, isUp } = moment;
    const { state, durable } = model.show(moment);
    const id = nodeIds[index] as string;
    const status = isUp ? 'up' : 'down';
    return { id, index, incarnation, status, state: isUp ? clone(state) : null, durable };
  };
  const worldOf = (nodes: readonly NodeView[], eventIndex: number): WorldView =>
    ({ nodeIds, nodes, options, eventIndex, isSigned }) as Partial<WorldView> as WorldView;

  const history = [...initial];
  const nodes = [...initial];
  let remembered: Set<string> | null = new Set();
  let views = initial.map(viewOf);
  let monitor = invariant.create(worldOf(views, -1));
  for (const { node } of initial)
    assert.equal(monitor.afterEvent(worldOf(views, node), node), null);

  for (let step = 0; step < trial.steps; step++) {
    const latest = model.next(trial.pick(nodes), nodes, history);
    if (latest === null) continue;
    const fork = monitor.fork();
    if (trial.oneIn(8)) assert.equal(fork.hash?.(), monitor.hash?.());
    const used = trial.pick([monitor, fork]);
    const spare = used === fork ? monitor : fork;
    damageLogs(views[latest.node] as NodeView);
    const changed = views.with(latest.node, viewOf(latest));
    const finding = used.afterEvent(worldOf(changed, history.length), latest.node);
    if ((finding !== null) !== model.violates(history, latest)) {
      const lines = [...history, latest].map((moment) => JSON.stringify(moment));
      assert.fail([finding?.message ?? 'the monitor misses a violation', ...lines].join('\n'));
    }
    trial.reach(finding === null ? 'holds' : 'violated');
    if (finding !== null) {
      assert.equal(finding.invariant, invariant.id);
      assert.ok(finding.facts.some(({ event = history.length }) => event === history.length));
      trial.texts.push(textOf(finding));
      for (const { node, event } of finding.facts) {
        assert.equal(node, nodeIds[(history[event as number] ?? latest).node]);
      }
    }
    if (finding !== null || trial.oneIn(8)) {
      monitor = spare;
      views[latest.node] = viewOf(nodes[latest.node] as State);
      continue;
    }
    const facts = remembered && model.remembers?.(latest);
    if (!facts) remembered = null;
    else if (facts.some((fact) => !remembered?.has(fact))) {
      assert.notEqual(used.hash?.(), spare.hash?.());
      for (const fact of facts) remembered?.add(fact);
    }
    monitor = used;
    views = changed;
    nodes[latest.node] = latest;
    history.push(latest);
  }
}
