/** Enters one node's promises and votes into the ledger, and checks that the node keeps them. */
import { exactText, finish, hashPlain } from '../../sim/engine/index.ts';
import type { Fact, Finding } from '../../sim/engine/index.ts';
import { ballotText, isBelow, isSameBallot, NO_BALLOT, type Ballot } from './ballot.ts';
import { ALL, isClosed, promiseAt, type Shown, type Vote } from './fields.ts';
import type { Cast } from './ledger.ts';
import { isQuorum } from './quorums.ts';
import { factOf, placeOf, voteFact, type Step } from './step.ts';

/** A promise or vote whose step has written or sent something. */
interface Commitment {
  readonly kind: 'promise' | 'vote';
  readonly position: string;
  readonly ballot: Ballot;
  readonly event: number;
}

export class Acceptor {
  /** The incarnation whose state the ledger has. */
  incarnation = -1;
  /** It had an open write or other work after its previous event. */
  private isBusy = false;
  /** The last observation without an open write. A later promise may be newer than a vote. */
  private settled: Shown | null = null;
  /** What counts once the open writes have ended. Both lists are replaced, never changed. */
  private pending: readonly Commitment[] = [];
  private binding: readonly Commitment[] = [];

  endStep(now: Shown, isBusy: boolean): void {
    this.isBusy = isBusy;
    if (isBusy) return;
    this.settled = now;
    for (const one of this.pending) {
      const isOther = ({ kind, position }: Commitment): boolean =>
        kind !== one.kind || position !== one.position;
      this.binding = [...this.binding.filter(isOther), one];
    }
    this.dropPending();
  }

  dropPending(): void {
    if (this.pending.length > 0) this.pending = [];
  }

  notePromises(step: Step): void {
    const { world, ledger, node, before, now } = step;
    for (const [position, ballot] of before.promised) {
      if (!isBelow(now.promised.get(position) ?? NO_BALLOT, ballot)) continue;
      for (const one of position === ALL ? ledger.slots.keys() : [position]) step.touched.add(one);
    }
    for (const [position, ballot] of now.promised) {
      if (step.isStart || !isBelow(promiseAt(before, position), ballot)) continue;
      if (position === ALL) ledger.noteUsed(ballot);
      const hasPromised = (other: number): boolean =>
        other !== node &&
        (world.isByzantine(other) || !isBelow(ledger.promiseOf(other, position), ballot));
      const isShared = (other: number): boolean =>
        other !== node && isSameBallot(ledger.promiseOf(other, position), ballot);
      // The first node may only be proposing. After a quorum, it may only have heard a heartbeat.
      const isAnswer =
        world.correctNodes.some(({ index }) => isShared(index)) &&
        !ledger.quorums.some((quorums) => isQuorum(world, quorums, 'prepare', hasPromised));
      if (isAnswer) this.commit(step, 'promise', position, ballot);
    }
  }

  /** Returns the first vote that breaks the node's promise. */
  noteVotes(step: Step): Finding | null {
    const { before, now, isStart } = step;
    if (isStart) this.settled = null;
    else if (now.accepted === before.accepted) return null;
    for (const [position, vote] of now.accepted) {
      if (!isStart && isSameVote(vote, before.accepted.get(position))) continue;
      const finding = this.noteVote(step, position, vote);
      if (finding !== null) return finding;
    }
    return null;
  }

  /** Returns the first promise or vote that the node has lost, although it must keep it. */
  forgotten(step: Step): Finding | null {
    const { world, node, now } = step;
    this.pending = this.pending.filter((one) => isKept(step, one));
    for (const one of this.binding) {
      if (isKept(step, one)) continue;
      this.binding = this.binding.filter((other) => other !== one);
      if (mayDrop(step, one)) continue;
      const { kind, position, ballot, event } = one;
      const place = position === ALL ? '' : ` at ${placeOf(step, position)}`;
      const what = `${kind} of ${ballotText(ballot)}${place}`;
      const held = `${step.isStart ? 'restarts with' : 'holds'} ${ballotText(heldBy(now, one))}`;
      const facts = [factOf(step, node, `gives its ${what}`, event), factOf(step, node, held)];
      const message = `${world.nodeIds[node]} forgets its ${what}`;
      return { key: `${kind} forgotten`, message, facts };
    }
    return null;
  }

  fork(): Acceptor {
    return Object.assign(new Acceptor(), this);
  }

  hash(seed: number): number {
    let sum = 0;
    for (const one of [...this.pending, ...this.binding]) {
      const parts = [one.kind, one.position, { ...one.ballot }, this.pending.includes(one)];
      sum = (sum + finish(hashPlain(seed, parts))) | 0;
    }
    return sum;
  }

  private noteVote(step: Step, position: string, vote: Vote): Finding | null {
    const { world, ledger, node, before, now } = step;
    const { ballot, key } = vote;
    const { votes } = ledger.at(position);
    if (votes.some((one) => one.node === node && isSameVote(one, vote))) return null;
    const { leads } = world.protocol.observe(world.nodes[node]?.state as object);
    const isUnsure =
      step.isStart || isClosed(before, position) || ledger.mayBeChosen(world, position, key);
    const isOfBatch = !step.isMessage && !leads;
    const text = exactText(vote.value);
    const cast: Cast = { node, event: world.eventIndex, key, text, ballot, isUnsure, isOfBatch };
    const promise = this.settled === null ? NO_BALLOT : promiseAt(this.settled, position);
    if (!isUnsure && isBelow(ballot, promise)) {
      // A new leader may copy the votes of its peers. Such a copy is part of no quorum.
      return step.hasSent && !leads ? brokenPromise(step, position, cast, promise) : null;
    }
    ledger.update(position, { votes: [...votes, cast] });
    if (isUnsure) return null;
    step.touched.add(position);
    if (now.promised.has(ALL)) ledger.noteUsed(ballot);
    // The first voter may only be proposing.
    if (votes.some((one) => isSameVote(one, vote))) this.commit(step, 'vote', position, ballot);
    return null;
  }

  private commit(step: Step, kind: Commitment['kind'], position: string, ballot: Ballot): void {
    const { isMessage, hasSent, hasWritten } = step;
    // Another event may end the write of one request, answer it, and only begin the next.
    const counts = isMessage ? hasSent || hasWritten : hasSent && !hasWritten && !this.isBusy;
    if (!counts) return;
    this.pending = [...this.pending, { kind, position, ballot, event: step.world.eventIndex }];
  }
}

/** Takes the votes that the node has lost out of the ledger, and returns facts by position. */
export function withdrawVotes(step: Step): Map<string, Fact[]> {
  const { ledger, node, before, now, isStart } = step;
  const facts = new Map<string, Fact[]>();
  if (!isStart && now.accepted === before.accepted) return facts;
  for (const position of (isStart ? ledger.slots : before.accepted).keys()) {
    if (isClosed(now, position)) continue;
    const held = now.accepted.get(position)?.ballot ?? NO_BALLOT;
    const isLost = (vote: Cast): boolean => vote.node === node && isBelow(held, vote.ballot);
    const { votes } = ledger.at(position);
    const lost = votes.findLast(isLost);
    if (lost === undefined) continue;
    if (mayHaveClosed(step, position)) {
      const doubted = votes.map((vote) => (isLost(vote) ? { ...vote, isUnsure: true } : vote));
      ledger.update(position, { votes: doubted });
      continue;
    }
    ledger.update(position, { votes: votes.filter((vote) => !isLost(vote)) });
    step.touched.add(position);
    facts.set(position, [voteFact(step, position, lost), factOf(step, node, 'loses that vote')]);
  }
  return facts;
}

function isSameVote(a: Cast | Vote, b: Vote | undefined): boolean {
  return a.key === b?.key && isSameBallot(a.ballot, b.ballot);
}

function heldBy(now: Shown, { kind, position }: Commitment): Ballot {
  if (kind === 'promise') return promiseAt(now, position);
  return now.accepted.get(position)?.ballot ?? NO_BALLOT;
}

function isKept({ now }: Step, one: Commitment): boolean {
  if (!isBelow(heldBy(now, one), one.ballot)) return true;
  // Without `compacted`, a decision may vanish too, so `mayDrop` ends the commitment now.
  return now.compacted !== undefined && isClosed(now, one.position);
}

/** A running node may also drop a vote that can no longer be chosen. */
function mayDrop(step: Step, { kind, position }: Commitment): boolean {
  const { world, ledger, node, now } = step;
  if (position === ALL) return false;
  if (isClosed(now, position) || mayHaveClosed(step, position)) return true;
  if (kind === 'promise' || step.isStart) return false;
  const { votes } = ledger.at(position);
  return !votes.some((vote) => vote.node === node && ledger.canChoose(world, position, vote));
}

/** Whether the node may have learned or compacted the position, although it does not show that. */
function mayHaveClosed({ world, ledger, before, now, isStart }: Step, position: string): boolean {
  const held = now.accepted.get(position);
  const old = before.accepted.get(position);
  if (held !== undefined) {
    const isRolledBack = isStart && !isSameVote(held, old);
    return !isRolledBack && ledger.mayBeChosen(world, position, held.key);
  }
  if (now.compacted !== undefined || !ledger.mayBeChosen(world, position)) return false;
  return !isStart || old === undefined || before.decisions.has(position);
}

function brokenPromise(step: Step, position: string, vote: Cast, promise: Ballot): Finding {
  const name = step.world.nodeIds[vote.node];
  const facts = [voteFact(step, position, vote)];
  const promised = ballotText(promise);
  const message = `${name} accepts ${ballotText(vote.ballot)} after it has promised ${promised}`;
  return { key: 'promise broken', message, facts };
}
