/** Enters one node's promises and votes into the record, and checks that the node keeps them. */
import { exactText, finish, hashPlain } from '../../sim/engine/index.ts';
import type { Finding } from '../../sim/engine/index.ts';
import { ballotText, isBelow, isSameBallot, NO_BALLOT, type Ballot } from './ballot.ts';
import { ALL, isClosed, isSameVote, promiseAt, type Shown, type Vote } from './fields.ts';
import type { Cast } from './record.ts';
import { forgetting, isKept, mayDrop, type Commitment } from './losses.ts';
import { isQuorum } from './quorums.ts';
import { voteFact, type Step } from './step.ts';

/** The roles of the guide that do not lead. Any other word may be that for a leader. */
const FOLLOWERS = new Set(['follower', 'backup']);

export class Acceptor {
  /** The incarnation whose state the record has. */
  incarnation = -1;
  /** It had an open write or other work after its previous event. */
  private isBusy = false;
  /** The event that had set its oldest armed timer, as of its previous event. */
  private oldestTimer = Infinity;
  /** The last observation without an open write. A later promise may be newer than a vote. */
  private settled: Shown | null = null;
  /** What counts once the open writes have ended. All lists are replaced, never changed. */
  private pending: readonly Commitment[] = [];
  /** What the node has stored or sent. */
  private binding: readonly Commitment[] = [];
  /** Its latest promises, whether or not they count. */
  private promises: readonly Commitment[] = [];

  get isBound(): boolean {
    return this.binding.length > 0;
  }

  get isBoundByVote(): boolean {
    return this.binding.some(({ kind }) => kind === 'vote');
  }

  endStep(now: Shown, isBusy: boolean, oldestTimer: number): void {
    this.isBusy = isBusy;
    this.oldestTimer = oldestTimer;
    if (isBusy) return;
    this.settled = now;
    for (const one of this.pending) this.binding = replacing(this.binding, one);
    this.dropPending();
  }

  dropPending(): void {
    if (this.pending.length > 0) this.pending = [];
  }

  /** Returns the promises that have fallen. */
  notePromises(step: Step): Commitment[] {
    const { world, record, node, before, now } = step;
    const fallen = this.promises.filter((one) => !isKept(step, one));
    if (fallen.length > 0) this.promises = this.promises.filter((one) => !fallen.includes(one));
    for (const { position } of fallen) {
      for (const one of position === ALL ? record.slots.keys() : [position]) step.touched.add(one);
    }
    for (const [position, ballot] of now.promised) {
      if (step.isStart || !isBelow(promiseAt(before, position), ballot)) continue;
      if (position === ALL) record.noteUsed(ballot);
      const hasPromised = (other: number): boolean =>
        other !== node &&
        (world.isByzantine(other) || !isBelow(record.promiseOf(other, position), ballot));
      const isShared = (other: number): boolean =>
        other !== node && isSameBallot(record.promiseOf(other, position), ballot);
      const isFirst = !world.correctNodes.some(({ index }) => isShared(index));
      const wasProposing = this.promises.some((one) => one.position === position && one.isFirst);
      const event = world.eventIndex;
      const promise: Commitment = { kind: 'promise', position, ballot, event, isFirst };
      this.promises = replacing(this.promises, promise);
      // The first node may only be proposing, and may later learn a ballot from a refusal. After a
      // quorum, a node may only have heard a heartbeat.
      const isAnswer =
        !isFirst &&
        !wasProposing &&
        !record.quorums.some((quorums) => isQuorum(world, quorums, 'prepare', hasPromised));
      if (isAnswer) this.commit(step, promise);
    }
    return fallen;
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
    this.pending = this.pending.filter((one) => isKept(step, one));
    for (const one of this.binding) {
      if (isKept(step, one)) continue;
      this.binding = this.binding.filter((other) => other !== one);
      if (step.isStart && this.mayBeHeld(one)) continue;
      if (!mayDrop(step, one)) return forgetting(step, one);
    }
    return null;
  }

  fork(): Acceptor {
    return Object.assign(new Acceptor(), this);
  }

  hash(seed: number): number {
    let sum = 0;
    for (const one of [...this.pending, ...this.binding]) {
      const stage = [this.pending.includes(one), this.mayBeHeld(one)];
      const parts = [one.kind, one.position, { ...one.ballot }, stage];
      sum = (sum + finish(hashPlain(seed, parts))) | 0;
    }
    for (const { position, ballot, isFirst = false } of this.promises) {
      sum = (sum + finish(hashPlain(seed, [position, { ...ballot }, isFirst]))) | 0;
    }
    return sum;
  }

  /**
   * With group commit, an answer waits for a timer, and what the node has sent meanwhile is
   * something else. The loss of such an answer counts only once a peer relies on it.
   */
  private mayBeHeld({ event }: Commitment): boolean {
    return this.oldestTimer <= event;
  }

  private noteVote(step: Step, position: string, vote: Vote): Finding | null {
    const { world, record, node, before, now } = step;
    const { ballot, key } = vote;
    const { votes } = record.at(position);
    if (votes.some((one) => one.node === node && isSameVote(one, vote))) return null;
    const { leads, role } = world.protocol.observe(world.nodes[node]?.state as object);
    const isUnsure =
      step.isStart || isClosed(before, position) || record.mayBeChosen(world, position, key);
    const isOfBatch = !step.isMessage && !leads;
    const text = exactText(vote.value);
    const cast: Cast = { node, event: world.eventIndex, key, text, ballot, isUnsure, isOfBatch };
    const promise = this.settled === null ? NO_BALLOT : promiseAt(this.settled, position);
    if (!isUnsure && isBelow(ballot, promise)) {
      // A new leader may copy the votes of its peers. Such a copy is part of no quorum.
      const hasBegun = this.promises.some(
        (one) => one.isFirst && isSameBallot(one.ballot, promise),
      );
      const mayLead = leads || (hasBegun && !FOLLOWERS.has(role));
      return step.hasSent && !mayLead ? brokenPromise(step, position, cast, promise) : null;
    }
    record.update(position, { votes: [...votes, cast] });
    if (isUnsure) return null;
    step.touched.add(position);
    if (now.promised.has(ALL)) record.noteUsed(ballot);
    // The first voter may only be proposing.
    if (votes.some((one) => isSameVote(one, vote))) {
      this.commit(step, { kind: 'vote', position, ballot, event: cast.event });
    }
    return null;
  }

  private commit({ isMessage, hasSent, hasWritten }: Step, one: Commitment): void {
    // Another event may end the write of one request, answer it, and only begin the next.
    const counts = isMessage ? hasSent || hasWritten : hasSent && !hasWritten && !this.isBusy;
    if (counts) this.pending = [...this.pending, one];
  }
}

function replacing(all: readonly Commitment[], one: Commitment): Commitment[] {
  return [
    ...all.filter(({ kind, position }) => kind !== one.kind || position !== one.position),
    one,
  ];
}

function brokenPromise(step: Step, position: string, vote: Cast, promise: Ballot): Finding {
  const name = step.world.nodeIds[vote.node];
  const facts = [voteFact(step, position, vote)];
  const deed = `${name} accepts ${ballotText(vote.ballot)}`;
  const message = `${deed} after it has promised or accepted ${ballotText(promise)}`;
  return { key: 'promise broken', message, facts };
}
