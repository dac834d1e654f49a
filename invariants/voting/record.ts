/** What the correct nodes have promised, accepted and decided in a run. */
import { finish, hashPlain, type WorldView } from '../../sim/engine/index.ts';
import { isBelow, isSameBallot, NO_BALLOT, type Ballot } from './ballot.ts';
import { isClosed, promiseAt, type Shown } from './fields.ts';
import { isQuorum, mayBeDisjoint, type Quorums } from './quorums.ts';

interface Decision {
  readonly node: number;
  readonly event: number;
  readonly key: string;
  readonly text: string;
}

interface FirstDecision extends Decision {
  /** What its node had promised until then. */
  readonly promise: Ballot;
}

export interface Cast extends Decision {
  readonly ballot: Ballot;
  /** It may be no real vote, as with a learned value. It completes a quorum, but blames no node. */
  readonly isUnsure: boolean;
  /** Its step may have handled several messages, and so have replaced a lower vote unseen. */
  readonly isOfBatch: boolean;
}

/** Replaced, never changed. */
export interface Slot {
  readonly votes: readonly Cast[];
  /** The first decision. */
  readonly decision: FirstDecision | null;
  /** The result of `unseenVotersAt` at that decision. */
  readonly unseenVoters: readonly number[];
  /** The electorates that nodes have shown while this was their first undecided position. */
  readonly quorums: readonly Quorums[];
}

const EMPTY: Slot = { votes: [], decision: null, unseenVoters: [], quorums: [] };

export class VotingRecord {
  slots = new Map<string, Slot>();
  /** By node, its last observation. It stays while the node is down. */
  shown: (Shown | undefined)[] = [];
  /** All that any node has shown. */
  quorums: readonly Quorums[] = [];
  /** Nodes show their members, so those may change. */
  hasElectorates = false;
  /** The lowest ballot in use at all positions. Its leader may skip phase 1. */
  lowest: Ballot | null = null;

  at(position: string): Slot {
    return this.slots.get(position) ?? EMPTY;
  }

  update(position: string, change: Partial<Slot>): void {
    this.slots.set(position, { ...this.at(position), ...change });
  }

  noteUsed(ballot: Ballot): void {
    if (this.lowest === null || isBelow(ballot, this.lowest)) this.lowest = ballot;
  }

  promiseOf(node: number, position: string): Ballot {
    const shown = this.shown[node];
    return shown === undefined ? NO_BALLOT : promiseAt(shown, position);
  }

  /** The nodes that may have voted, decided and dropped the vote within one step. */
  unseenVotersAt(position: string): number[] {
    const { unseenVoters } = this.at(position);
    return this.shown.flatMap((shown, node) => {
      const hasDropped = shown && isClosed(shown, position) && !shown.accepted.has(position);
      return hasDropped || unseenVoters.includes(node) ? [node] : [];
    });
  }

  /** The quorums that may apply. Empty while the members of the position are unknown. */
  quorumsAt(position: string): readonly Quorums[] {
    return this.hasElectorates ? this.at(position).quorums : this.quorums;
  }

  /** Whether these nodes are a quorum of phase 2, whichever quorums apply. */
  isSurelyQuorum(world: WorldView, position: string, has: (node: number) => boolean): boolean {
    const all = this.quorumsAt(position);
    const isEnough = (quorums: Quorums): boolean => {
      // Quorums that are too small for all nodes are right if some nodes only learn or propose.
      const mayHaveLearners = !this.hasElectorates && mayBeDisjoint(world, quorums);
      const isVoter = (node: number): boolean =>
        !mayHaveLearners || world.isByzantine(node) || this.hasVoted(node);
      return isQuorum(world, quorums, 'accept', (node) => has(node) && isVoter(node));
    };
    return all.length > 0 && all.every(isEnough);
  }

  /** Whether a quorum may have voted in one ballot for this value, or without `key` for any. */
  mayHaveQuorum(world: WorldView, position: string, key?: string): boolean {
    const { votes, unseenVoters, decision } = this.at(position);
    const known = this.quorumsAt(position);
    const isEnough = (has: (node: number) => boolean): boolean =>
      (known.length > 0 ? known : this.quorums).some((one) => isQuorum(world, one, 'accept', has));
    const isUnseen = (node: number): boolean =>
      unseenVoters.includes(node) || world.isByzantine(node);
    // A decision binds its node at least as much as a vote that it was still free to cast.
    const isDecider = (node: number, { ballot }: Cast): boolean =>
      node === decision?.node && !isBelow(ballot, decision.promise);
    const hasCast = (node: number, vote: Cast): boolean =>
      isDecider(node, vote) || votes.some((one) => supports(one, node, vote));
    const isChosen = (vote: Cast): boolean =>
      isEnough((node) => isUnseen(node) || hasCast(node, vote));
    const candidates = votes.filter((vote) => key === undefined || vote.key === key);
    return candidates.length === 0 ? isEnough(isUnseen) : candidates.some(isChosen);
  }

  mayBeChosen(world: WorldView, position: string, key?: string): boolean {
    const { decision } = this.at(position);
    if (decision !== null) return key === undefined || key === decision.key;
    return this.mayHaveQuorum(world, position, key);
  }

  /** Whether a quorum has cast this vote, or is still free to cast it. */
  canChoose(world: WorldView, position: string, { ballot, key }: Cast): boolean {
    const voters = this.at(position)
      .votes.filter((one) => !one.isUnsure && one.key === key && isSameBallot(one.ballot, ballot))
      .map(({ node }) => node);
    // Nodes may drop the promises of a chosen position.
    const isOpen = !this.mayBeChosen(world, position);
    const mayVote = (node: number): boolean =>
      world.isByzantine(node) ||
      voters.includes(node) ||
      (isOpen && !isBelow(ballot, this.promiseOf(node, position)));
    return this.isSurelyQuorum(world, position, mayVote);
  }

  fork(): VotingRecord {
    const copies = { slots: new Map(this.slots), shown: [...this.shown] };
    return Object.assign(new VotingRecord(), this, copies);
  }

  hash(place: (node: number) => number): number {
    let sum = hashPlain(0, { ...this.lowest });
    for (const [position, { votes, decision, unseenVoters, quorums }] of this.slots) {
      const voters = unseenVoters.map((node) => place(node));
      const decided = decision && [decision.key, place(decision.node), { ...decision.promise }];
      const slot = hashPlain(0, [position, decided, voters, quorums.length]);
      sum = (sum + finish(slot)) | 0;
      for (const { node, ballot, key, isUnsure, isOfBatch } of votes) {
        const vote = [place(node), { ...ballot }, key, isUnsure, isOfBatch];
        sum = (sum + finish(hashPlain(slot, vote))) | 0;
      }
    }
    return sum;
  }

  private hasVoted(node: number): boolean {
    const isOwn = (vote: Cast): boolean => vote.node === node && !vote.isUnsure;
    return [...this.slots.values()].some(({ votes }) => votes.some(isOwn));
  }
}

function supports(own: Cast, node: number, { ballot, key }: Cast): boolean {
  if (own.node !== node || own.key !== key) return false;
  return isSameBallot(own.ballot, ballot) || (own.isOfBatch && isBelow(ballot, own.ballot));
}
