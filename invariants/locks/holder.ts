/** The lock that binds one replica, whatever the replica still shows of it. */
import { hashPlain, type Plain } from '../../sim/engine/index.ts';
import { isSameChoice, type Choice, type LockFields } from './fields.ts';

export interface Lock extends Choice {
  /** The keys of its value and of the blocks that the value extends. */
  readonly branch: readonly string[];
  readonly event: number;
  readonly incarnation: number;
}

/** What a replica has done in one event. */
export interface Activity {
  readonly event: number;
  readonly hasVoted: boolean;
  readonly hasSent: boolean;
  readonly hasWritten: boolean;
  /** It has an open write or other work, so its messages may not have left. */
  readonly isBusy: boolean;
}

/** All fields are replaced, never changed. */
export class Holder {
  incarnation = -1;
  /** The latest lock that the replica has shown. */
  lock: Lock | null = null;
  /** It has sent messages since its last observation, so it may have votes that none shows. */
  isUnobserved = false;
  /** It has stopped in that state. */
  hasHiddenVotes = false;
  private shown: Choice | null = null;
  private votes = 0;
  private lastVote: Choice | null = null;
  /** The lock that peers may rely on. A restart must keep it. */
  private announced: Lock | null = null;
  /** It becomes `announced` once the replica has sent a message and its writes have ended. */
  private pending: { readonly lock: Lock; readonly isSent: boolean } | null = null;

  restart(incarnation: number): void {
    this.incarnation = incarnation;
    this.shown = null;
    this.votes = 0;
    this.lastVote = null;
    this.dropUnannounced();
  }

  dropUnannounced(): void {
    this.lock = this.announced;
    this.pending = null;
  }

  newVotes(fields: LockFields): Choice[] {
    const votes = fields.votesAfter(this.votes, this.lastVote);
    this.votes += votes.length;
    this.lastVote = votes.at(-1) ?? this.lastVote;
    return votes;
  }

  endEvent(fields: LockFields, { event, hasVoted, hasSent, hasWritten, isBusy }: Activity): void {
    const isNew = this.adopt(fields, event);
    const { lock } = this;
    // A lock of one height comes with a precommit. In a chain, only a later vote tells of it.
    const tells = hasVoted || (isNew && lock?.height !== null);
    if (lock !== null && tells && (hasSent || hasWritten)) this.pending = { lock, isSent: hasSent };
    if (this.pending === null) return;
    if (hasSent) this.pending = { ...this.pending, isSent: true };
    if (isBusy) return;
    if (this.pending.isSent) this.announced = this.pending.lock;
    this.pending = null;
  }

  fork(): Holder {
    return Object.assign(new Holder(), this);
  }

  hash(seed: number): number {
    const partsOf = (one: Choice | null): Plain => one && [one.height, one.view, one.key];
    const locks = [this.lock, this.announced, this.pending?.lock ?? null].map(partsOf);
    const flags = [this.pending?.isSent ?? false, this.isUnobserved, this.hasHiddenVotes];
    return hashPlain(seed, [locks, flags]);
  }

  /** Returns whether the replica shows a new lock. An earlier one does not replace a later one. */
  private adopt(fields: LockFields, event: number): boolean {
    const shown = fields.lock();
    if (isSameChoice(shown, this.shown)) return false;
    this.shown = shown;
    if (shown === null || (this.lock !== null && !isLater(shown, this.lock))) return false;
    this.lock = { ...shown, branch: fields.branchOf(shown), event, incarnation: this.incarnation };
    return true;
  }
}

function isLater(one: Choice, other: Choice): boolean {
  if (one.height === other.height) return one.view > other.view;
  return (one.height ?? 0) > (other.height ?? 0);
}
