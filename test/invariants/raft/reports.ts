/** Shows written reports of three servers to Raft's invariants. */
import { expect } from 'vitest';
import { anyRaft, everyNode, readRaftState } from '../../../invariants/index.ts';
import { createWatchers, namesIn, tallyOf } from '../../../sim/engine/index.ts';
import type { Monitor, WorldView } from '../../../sim/engine/index.ts';

/** `b follower 2 1,1 1`: the server, its role, term, the terms in its log, and its commit index. */
export type Step = string | readonly [string, object];

export const nodeIds = ['a', 'b', 'c'];
/** Marks a step in which a message arrives. */
export const hears = { hears: true };

/** The violation, or else the suspicions. A discarded fork takes each step first. */
export function outcome(steps: readonly Step[], isCurrent = false, skipped = ''): string {
  const nodes = nodeIds.map(() => ({ state: null as object | null, incarnation: 0 }));
  const world = {
    nodes,
    correctNodes: nodes,
    nodeIds,
    protocol: { observe: readRaftState },
  } as unknown as WorldView;
  const { invariants } = anyRaft(true, { ...everyNode, isCurrent });
  const checked = invariants.filter(({ id }) => id !== skipped);
  let monitor = createWatchers(checked, world)[0]?.monitor as Monitor;
  for (const [eventIndex, step] of steps.entries()) {
    const [text, more = {}] = typeof step === 'string' ? [step] : step;
    const [name = '', role, term, terms = '', commit = 0] = text.split(' ');
    const log = (terms.match(/\d/g) ?? []).map((one) => ({ term: Number(one) }));
    const state = { role, term: Number(term), commitIndex: Number(commit), log, ...more };
    const node = nodeIds.indexOf(name);
    const view = nodes[node] as (typeof nodes)[number];
    const stops = role === 'crashes' || role === 'is-wiped';
    view.state = stops ? null : state;
    if (stops) view.incarnation++;
    if (role === 'is-wiped') Object.assign(world, { struck: { done: { kind: 'wipe' } } });
    Object.assign(world, { eventIndex, sender: 'hears' in more ? 0 : -1 });
    monitor.fork().afterEvent(world, node);
    monitor = monitor.fork();
    const finding = monitor.afterEvent(world, node);
    if (finding !== null) return String(finding.invariant);
  }
  const suspicions = namesIn(tallyOf(monitor.tallied?.(world)), 'raft-suspicion');
  expect(monitor.reached).toBe(suspicions.length);
  return suspicions.join(' ') || 'nothing';
}
