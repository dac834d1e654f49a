/** The message diagram, as plain data. Times are steps, and none is in the future. */
import { nameOf } from '../../../trace/index.ts';
import { arrowsIn, arrowTo, type Arrow } from './arrows.ts';
import type { Effects } from './causes.ts';
import { conflictOf } from './conflict.ts';
import { ascending, type DrawnSteps } from './drawn-steps.ts';
import { membersOf } from './lanes.ts';
import { ownPayload } from './own-terms.ts';
import { projectionOf, type Projection } from './projection.ts';
import { carriedBy, nodesOf } from './scene.ts';
import type { Run } from './sentences.ts';
import { votedValue, voteIn } from './votes.ts';

/** A time in which a node keeps its status, its epoch, and whether it leads. */
interface Period extends Projection {
  readonly since: number;
  until: number;
}

export type Emphasis = 'selected' | 'marked';

export interface SequenceArrow {
  /** Indexes of lanes. */
  readonly from: number;
  readonly to: number;
  readonly leaves: number;
  readonly arrives: number;
  /** How much of its way it has come, from 0 to 1. */
  readonly share: number;
  readonly type: string;
  readonly carries: string;
  readonly words: string;
  /** In a report: it belongs to the selected line of the story, or to a marked one. */
  readonly emphasis?: Emphasis | undefined;
}

export interface Sequence {
  /** The ends of the axis. */
  readonly first: number;
  readonly last: number;
  readonly lanes: readonly { readonly name: string; readonly periods: readonly Period[] }[];
  readonly arrows: readonly SequenceArrow[];
  /** The facts in conflict. */
  readonly facts?: readonly { step: number; lane: number; text: string }[];
}

/** The axis of a longer run follows the step. */
const MOST_STEPS = 48;

/** It has the messages between `nodes` that arrive at some time. */
export function sequenceAt(
  run: Run,
  effects: Effects,
  nodes: readonly number[],
  step: number,
): Sequence {
  const { store } = run;
  const first = Math.max(store.first, step + 1 - MOST_STEPS);
  const steps = Array.from({ length: step + 1 - first }, (_, i) => first + i);
  const messages = arrowsIn(store, effects, first, step + 1).filter(
    ({ fromEvent }) => fromEvent >= first,
  );
  const drawn = drawing(run, nodes, messages, steps, Math.max(first, step + 0.5));
  return { first, last: Math.min(store.count, first + MOST_STEPS), ...drawn };
}

/** The lanes show what the nodes are after each of `steps`. */
function drawing(
  run: Run,
  nodes: readonly number[],
  messages: readonly Arrow[],
  steps: readonly number[],
  now: number,
): Pick<Sequence, 'lanes' | 'arrows'> {
  const { store, states } = run;
  const rivals = conflictOf(run)?.sides.map(({ cell }) => cell.own) ?? [];
  const arrows = messages.flatMap((arrow): SequenceArrow[] => {
    const { fromEvent: leaves, toEvent: arrives, type } = arrow;
    const from = nodes.indexOf(arrow.from);
    const to = nodes.indexOf(arrow.to);
    if (arrives === null || from < 0 || to < 0 || from === to) return [];
    const { payload, words = '' } = store.event(arrives);
    const vote = voteIn(payload);
    const rows = () => nodesOf(store.panel, store.header.nodes, states.at(leaves)).nodes;
    const carries =
      vote === null
        ? carriedBy(ownPayload(payload), '', rivals)
        : votedValue(vote, arrow.from, rows(), rivals);
    const share = Math.min(1, (now - leaves) / (arrives - leaves));
    return [{ from, to, leaves, arrives, share, type, carries, words }];
  });
  const lanes = nodes.map((node) => ({
    name: nameOf(store.header, node),
    periods: periodsOf(run, node, steps, now),
  }));
  return { lanes, arrows };
}

/** In a larger cluster, only the nodes that take part get a lane. */
const MOST_LANES = 8;

/** The diagram of a report. The axis leaves out the steps in which nothing is drawn. */
export function reportSequence(
  run: Run,
  { arrivals, steps }: DrawnSteps,
  step: number,
  hasFacts: boolean,
  emphasisOf: (arrival: number) => Emphasis | undefined,
): Sequence {
  const { columns, violation, header, first } = run.store;
  const [since = first] = steps;
  const facts = (hasFacts ? (violation?.facts ?? []) : []).flatMap(({ event = -1, node, text }) => {
    const actor = node === undefined ? Number(columns.actor[event]) : header.nodes.indexOf(node);
    const label = text.includes('\n') ? (violation?.message ?? '') : text;
    return event < since || event > step || actor < 0 ? [] : { event, actor, text: label };
  });
  const ends = [...arrivals, step].flatMap((i) => [columns.from[i] ?? -1, columns.actor[i] ?? -1]);
  const cluster = header.nodes.length <= MOST_LANES ? membersOf(run.store) : [];
  const actors = ascending([...cluster, ...ends, ...facts.map(({ actor }) => actor)]);
  const messages = arrivals.map((index) => arrowTo(run.store, index));
  const sampled = ascending([...steps, ...messages.map(({ fromEvent }) => fromEvent)]);
  const { lanes, arrows } = drawing(run, actors, messages, sampled, step + 0.5);
  const axis = ascending([
    ...arrows.flatMap(({ leaves, arrives }) => [leaves, arrives]),
    ...lanes.flatMap(({ periods }) => periods.flatMap((one) => [one.since, one.until])),
    ...facts.map(({ event }) => event),
  ]);
  const at = (index: number): number => axis.indexOf(index);
  return {
    first: 0,
    last: axis.length - 1,
    arrows: arrows.map((one) => ({
      ...one,
      leaves: at(one.leaves),
      arrives: at(one.arrives),
      emphasis: emphasisOf(one.arrives),
    })),
    lanes: lanes.map(({ name, periods }) => ({
      name,
      periods: periods.map((one) => ({ ...one, since: at(one.since), until: at(one.until) })),
    })),
    facts: facts.map(({ event, actor, text }) => ({
      step: at(event),
      lane: actors.indexOf(actor),
      text,
    })),
  };
}

function periodsOf(
  { store, states }: Run,
  node: number,
  steps: readonly number[],
  now: number,
): Period[] {
  const periods: Period[] = [];
  for (const step of steps) {
    const state = states.at(step)[node];
    if (state === undefined) continue;
    const seen = projectionOf(store.panel, state);
    const last = periods.at(-1);
    if (last?.status === seen.status && last.epoch === seen.epoch && last.leads === seen.leads)
      continue;
    if (last !== undefined) last.until = step;
    periods.push({ ...seen, since: step, until: now });
  }
  return periods;
}
