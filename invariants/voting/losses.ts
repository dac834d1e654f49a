/** The rule that promises and votes last: what a node has lost, and what it may drop. */
import type { Finding } from '../../sim/engine/index.ts';
import { ballotText, isBelow, NO_BALLOT, type Ballot } from './ballot.ts';
import { ALL, isClosed, isSameVote, promiseAt, type Shown } from './fields.ts';
import type { Cast } from './record.ts';
import { factOf, placeOf, type Step } from './step.ts';

/** A promise or vote of one node. */
export interface Commitment {
  readonly kind: 'promise' | 'vote';
  readonly position: string;
  readonly ballot: Ballot;
  readonly event: number;
  /** No other node had promised that ballot. */
  readonly isFirst?: boolean;
}

export function forgetting(step: Step, lost: Commitment): Finding {
  const { world, node, now, isStart } = step;
  const { kind, position, ballot, event } = lost;
  const place = position === ALL ? '' : ` at ${placeOf(step, position)}`;
  const what = `${kind} of ${ballotText(ballot)}${place}`;
  const held = `${isStart ? 'restarts with' : 'holds'} ${ballotText(heldBy(now, lost))}${place}`;
  const facts = [factOf(step, node, `gives its ${what}`, event), factOf(step, node, held)];
  if (now.compacted === undefined && step.before.decisions.has(position)) {
    facts.push({ text: 'if a stored snapshot covers that position, observe `compacted`' });
  }
  return { key: `${kind} forgotten`, message: `${world.nodeIds[node]} forgets its ${what}`, facts };
}

/** Takes the votes that the node has lost out of the record, and returns them. */
export function withdrawVotes(step: Step): Commitment[] {
  const { record, node, before, now, isStart } = step;
  const withdrawn: Commitment[] = [];
  if (!isStart && now.accepted === before.accepted) return withdrawn;
  for (const position of (isStart ? record.slots : before.accepted).keys()) {
    if (isClosed(now, position)) continue;
    const held = now.accepted.get(position)?.ballot ?? NO_BALLOT;
    const isLost = (vote: Cast): boolean => vote.node === node && isBelow(held, vote.ballot);
    const { votes } = record.at(position);
    const lost = votes.findLast(isLost);
    if (lost === undefined) continue;
    if (mayHaveClosed(step, position)) {
      const doubted = votes.map((vote) => (isLost(vote) ? { ...vote, isUnsure: true } : vote));
      record.update(position, { votes: doubted });
      continue;
    }
    record.update(position, { votes: votes.filter((vote) => !isLost(vote)) });
    step.touched.add(position);
    withdrawn.push({ kind: 'vote', position, ballot: lost.ballot, event: lost.event });
  }
  return withdrawn;
}

function heldBy(now: Shown, { kind, position }: Commitment): Ballot {
  if (kind === 'promise') return promiseAt(now, position);
  return now.accepted.get(position)?.ballot ?? NO_BALLOT;
}

export function isKept({ now }: Step, one: Commitment): boolean {
  if (!isBelow(heldBy(now, one), one.ballot)) return true;
  // Without `compacted`, a decision may vanish too, so `mayDrop` ends the commitment now.
  return now.compacted !== undefined && isClosed(now, one.position);
}

/** A running node may also drop a vote that can no longer be chosen. */
export function mayDrop(step: Step, { kind, position }: Commitment): boolean {
  const { world, record, node, now } = step;
  if (position === ALL) return false;
  if (isClosed(now, position) || mayHaveClosed(step, position)) return true;
  if (kind === 'promise' || step.isStart) return false;
  const { votes } = record.at(position);
  return !votes.some((vote) => vote.node === node && record.canChoose(world, position, vote));
}

/** Whether the node may have learned or compacted the position, although it does not show that. */
function mayHaveClosed({ world, record, before, now, isStart }: Step, position: string): boolean {
  const held = now.accepted.get(position);
  const old = before.accepted.get(position);
  if (held !== undefined) {
    const isRolledBack = isStart && !isSameVote(held, old);
    return !isRolledBack && record.mayBeChosen(world, position, held.key);
  }
  if (now.compacted !== undefined || !record.mayBeChosen(world, position)) return false;
  return !isStart || old === undefined;
}
