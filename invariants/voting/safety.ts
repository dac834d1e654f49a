/** The rules about one position: each vote is safe, and the decision has a quorum. */
import type { Fact, Finding } from '../../sim/engine/index.ts';
import { ballotText, isBelow, isSameBallot } from './ballot.ts';
import { isSameVote } from './fields.ts';
import type { Cast } from './record.ts';
import { factOf, placeOf, voteFact, type Step } from './step.ts';

const RAISED_BY_LEADER: Fact = {
  text: 'if a leader rightly raises a part of its ballot without phase 1, do not observe that part',
};

/** The only finding of this file that does not depend on the size of a quorum. */
export const TWO_VALUES = 'two values in a ballot';

export function unsafeVote(step: Step, position: string): Finding | null {
  const { world, record } = step;
  const votes = record.at(position).votes.filter((one) => !world.isByzantine(one.node));
  const distinct: Cast[] = [];
  for (const vote of votes) {
    if (!vote.isUnsure && !distinct.some((one) => isSameVote(one, vote))) distinct.push(vote);
  }
  for (const vote of distinct) {
    const finding = conflict(step, position, vote, distinct) ?? unprepared(step, position, vote);
    if (finding !== null) return finding;
  }
  return null;
}

function conflict(step: Step, position: string, vote: Cast, all: readonly Cast[]): Finding | null {
  const { world, record } = step;
  for (const other of all) {
    if (other.key === vote.key || isBelow(vote.ballot, other.ballot)) continue;
    const isTie = isSameBallot(other.ballot, vote.ballot);
    if (!isTie && !record.canChoose(world, position, other)) continue;
    const place = placeOf(step, position);
    const facts = [other, vote].map((one) => voteFact(step, position, one));
    if (isTie) {
      const message = `${ballotText(vote.ballot)} has votes for two values at ${place}`;
      return { key: TWO_VALUES, message, facts: facts.toReversed() };
    }
    const message =
      `${world.nodeIds[vote.node]} accepts a value at ${place} in ${ballotText(vote.ballot)}, ` +
      `although ${ballotText(other.ballot)} has chosen another or still can`;
    return { key: 'unsafe vote', message, facts: [...facts, ...quorumFacts(step, position)] };
  }
  return null;
}

/** A new value is unsafe too while a lower ballot could choose one that is not yet proposed. */
function unprepared(step: Step, position: string, vote: Cast): Finding | null {
  const { world, record } = step;
  const lower = record.at(position).votes.filter(({ ballot }) => isBelow(ballot, vote.ballot));
  if (lower.length === 0 && !isBelow(record.lowest ?? vote.ballot, vote.ballot)) return null;
  if (lower.some(({ key }) => key === vote.key)) return null;
  const isBehind = (node: number): boolean =>
    !world.isByzantine(node) && isBelow(record.promiseOf(node, position), vote.ballot);
  if (!record.isSurelyQuorum(world, position, isBehind)) return null;
  if (record.mayBeChosen(world, position)) return null;
  const promises = world.nodes
    .filter(({ index }) => isBehind(index))
    .map(({ id, index }) => ({
      text: `${id} holds a promise of ${ballotText(record.promiseOf(index, position))}`,
      node: id,
    }));
  const facts = [voteFact(step, position, vote), ...promises, ...quorumFacts(step, position)];
  const isPromised = world.nodes.some(
    ({ index }) =>
      index !== vote.node && isSameBallot(record.promiseOf(index, position), vote.ballot),
  );
  return {
    key: 'vote without promises',
    message:
      `${ballotText(vote.ballot)} has a vote at ${placeOf(step, position)}, ` +
      'although a quorum is free to accept a lower ballot',
    facts: isPromised ? facts : [...facts, RAISED_BY_LEADER],
  };
}

export function decisionWithoutQuorum(step: Step, position: string): Finding | null {
  const { world, record } = step;
  const { decision, votes } = record.at(position);
  if (decision === null || record.quorumsAt(position).length === 0) return null;
  const { node, key, text, event } = decision;
  if (record.mayHaveQuorum(world, position, key)) return null;
  const place = placeOf(step, position);
  const facts = [
    ...votes.map((vote) => voteFact(step, position, vote)),
    factOf(step, node, `decides ${text} at ${place}`, event),
    ...quorumFacts(step, position),
  ];
  if (!step.isStart && !votes.some((vote) => vote.key === key)) {
    facts.push(mismatchFact(step, position, key));
  }
  const message =
    `the decision of ${world.nodeIds[node]} at ${place} ` +
    'lacks the votes of a quorum in one ballot';
  return { key: 'decision without a quorum', message, facts };
}

/** No vote at the position has the decided value, which is a bug or a mistake in `observe`. */
function mismatchFact({ record }: Step, position: string, key: string): Fact {
  const rule = '`accepted` must have the same positions and values as `decisions`';
  for (const [other, { votes }] of record.slots) {
    if (!votes.some((vote) => vote.key === key)) continue;
    return { text: `${rule}, but the value of decisions[${position}] is in accepted[${other}]` };
  }
  return { text: `no node shows a vote for that value; if one has voted for it, ${rule}` };
}

function quorumFacts({ record }: Step, position: string): Fact[] {
  return record.quorumsAt(position).map((one) => ({
    text: `a decision needs ${one.accept} of ${one.members.join(', ')}`,
  }));
}
