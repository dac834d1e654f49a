/** Leads one ballot: phase 1 once for each set of members, and phase 2 for each slot. */
import type { Learner } from './learner.ts';
import { type Ballot, compare, type Options, type Value, type Vote, WINDOW } from './types.ts';

function isQuorum(voters: Set<string>, members: string[]): boolean {
  return members.filter((id) => voters.has(id)).length > members.length / 2;
}

export class Proposer<C> {
  readonly ballot: Ballot;
  elected = false;
  private nextSlot = 1;
  private readonly queue: Value<C>[] = [];
  private readonly promisers = new Set<string>();
  private readonly adopted = new Map<number, Vote<C>>();
  private readonly open = new Map<
    number,
    { vote: Vote<C>; members: string[]; voters: Set<string> }
  >();
  private readonly learner: Learner<C>;
  private readonly options: Options<C>;

  constructor(ballot: Ballot, learner: Learner<C>, options: Options<C>) {
    this.ballot = ballot;
    this.learner = learner;
    this.options = options;
  }

  enqueue(value: Value<C>): void {
    this.queue.push(value);
    this.advance();
  }

  promised(from: string, ballot: Ballot, votes: Vote<C>[]): void {
    if (compare(ballot, this.ballot) !== 0) return;
    this.promisers.add(from);
    for (const vote of votes) {
      const known = this.adopted.get(vote.slot);
      if (known && this.options.bugs?.has('adopts-first-value')) continue;
      if (!known || compare(vote.ballot, known.ballot) > 0) this.adopted.set(vote.slot, vote);
    }
    this.elected ||= this.isPrepared(this.learner.applied + 1);
  }

  accepted(from: string, ballot: Ballot, slot: number): void {
    const stale = compare(ballot, this.ballot) !== 0;
    if (stale && !this.options.bugs?.has('stale-accepted-counts')) return;
    const proposal = this.open.get(slot);
    if (!proposal || !isQuorum(proposal.voters.add(from), proposal.members)) return;
    this.open.delete(slot);
    for (const id of this.learner.audience()) {
      this.options.send(id, { type: 'chosen', values: [[slot, proposal.vote.value]] });
    }
  }

  /** Proposes in the free slots of the window. No-ops fill gaps, and hasten a change of members. */
  advance(): void {
    const { applied, configurations } = this.learner;
    const lastAdopted = Math.max(0, ...this.adopted.keys());
    const lastChange = configurations.at(-1)?.firstSlot ?? 0;
    this.nextSlot = Math.max(this.nextSlot, applied + 1);
    for (; this.nextSlot <= applied + WINDOW && this.isPrepared(this.nextSlot); this.nextSlot++) {
      const slot = this.nextSlot;
      let value = this.adopted.get(slot)?.value;
      if (!value && slot < lastAdopted) {
        if (this.options.bugs?.has('gaps-not-filled')) continue;
        value = { kind: 'noop' };
      }
      value ??= this.queue.shift();
      if (!value && slot >= lastChange) return;
      const vote: Vote<C> = { slot, ballot: this.ballot, value: value ?? { kind: 'noop' } };
      const members = this.learner.membersAt(slot);
      this.open.set(slot, { vote, members, voters: new Set() });
      for (const id of members) this.options.send(id, { type: 'accept', vote });
    }
  }

  /** Sends heartbeats, and each request that still lacks an answer. */
  resend(): void {
    const { ballot } = this;
    const { applied } = this.learner;
    const preparing = !this.elected || !this.isPrepared(this.nextSlot);
    for (const id of this.learner.audience()) {
      if (this.elected) this.options.send(id, { type: 'heartbeat', ballot, applied });
      if (preparing && !this.promisers.has(id)) {
        this.options.send(id, { type: 'prepare', ballot, applied });
      }
    }
    if (this.options.bugs?.has('accept-not-resent')) return;
    for (const [slot, { vote, members, voters }] of this.open) {
      if (slot <= applied) {
        this.open.delete(slot);
        continue;
      }
      for (const id of members) {
        if (!voters.has(id)) this.options.send(id, { type: 'accept', vote });
      }
    }
  }

  private isPrepared(slot: number): boolean {
    if (this.elected && this.options.bugs?.has('new-members-not-prepared')) return true;
    return isQuorum(this.promisers, this.learner.membersAt(slot));
  }
}
