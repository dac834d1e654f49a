/** One event at a correct node, as the rules of voting see it. */
import type { Fact, WorldView } from '../../sim/engine/index.ts';
import { positionName, type Decisions } from '../agreement.ts';
import { nodeIdOf } from '../nodes.ts';
import { ballotText } from './ballot.ts';
import type { Shown } from './fields.ts';
import type { Cast, VotingRecord } from './record.ts';

export interface Step {
  readonly world: WorldView;
  readonly record: VotingRecord;
  readonly node: number;
  readonly now: Shown;
  /** It may be from before a restart. At the node's first start it is `now`. */
  readonly before: Shown;
  /** The node has just loaded its state. */
  readonly isStart: boolean;
  /** The event is the arrival of a message. */
  readonly isMessage: boolean;
  readonly hasSent: boolean;
  readonly hasWritten: boolean;
  /** The positions whose votes, promises or members the step has changed. */
  readonly touched: Set<string>;
}

/** The positions of a list count from 1, so its index is named too. */
export function placeOf({ now }: Step, position: string): string {
  const decisions = now.observed['decisions'] as Decisions;
  const name = positionName(position, decisions);
  return Array.isArray(decisions) ? `${name} (index ${position})` : name;
}

/** `deed` is the rest of a sentence about the node. */
export function factOf({ world }: Step, node: number, deed: string, event?: number): Fact {
  const name = nodeIdOf(world, node);
  return { text: `${name} ${deed}`, node: name, event: event ?? world.eventIndex };
}

export function voteFact(step: Step, position: string, { node, text, ballot, event }: Cast): Fact {
  const deed = `accepts ${text} at ${placeOf(step, position)} in ${ballotText(ballot)}`;
  return factOf(step, node, deed, event);
}
