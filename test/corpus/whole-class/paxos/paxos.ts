/** Multi-Paxos after "Paxos Made Simple", with its window for changes of members, and snapshots. */
import { load, save } from '../storage.ts';
import { Acceptor } from './acceptor.ts';
import { Learner } from './learner.ts';
import { Proposer } from './proposer.ts';
import {
  type Ballot,
  compare,
  type Message,
  type Options,
  type Value,
  type Vote,
} from './types.ts';

const HEARTBEAT_MS = 50;
const ELECTION_MS = 200;

export class MultiPaxos<C> {
  private highest: Ballot;
  private proposer: Proposer<C> | undefined;
  private electionTimer: ReturnType<typeof setTimeout> | undefined;
  private heartbeatTimer: ReturnType<typeof setTimeout> | undefined;
  private readonly loopback: Message<C>[] = [];
  private readonly acceptor: Acceptor<C>;
  private readonly learner: Learner<C>;
  private readonly options: Options<C>;

  constructor(options: Options<C>) {
    this.options = {
      ...options,
      send: (to, message) => {
        if (to === options.id) this.loopback.push(message);
        else options.send(to, message);
      },
    };
    this.acceptor = new Acceptor(this.options);
    this.learner = new Learner(this.options, this.acceptor);
    this.highest = this.acceptor.promise;
  }

  get isLeader(): boolean {
    return this.proposer?.elected ?? false;
  }

  get members(): string[] {
    return this.learner.membersAt(this.learner.applied + 1);
  }

  start(): void {
    this.learner.recover();
    this.resetElectionTimer();
  }

  stop(): void {
    clearTimeout(this.electionTimer);
    this.resign();
  }

  /** Returns false on any server but a leader. A change of leader can lose the command. */
  propose(command: C): boolean {
    return this.submit({ kind: 'command', command });
  }

  /** Proposes any new set of members. Keep the old ones running until the new ones have it. */
  reconfigure(members: string[]): boolean {
    return members.length > 0 && this.submit({ kind: 'members', members });
  }

  receive(from: string, message: Message<C>): void {
    this.dispatch(from, message);
    this.drainLoopback();
  }

  private submit(value: Value<C>): boolean {
    if (!this.proposer?.elected) return false;
    this.proposer.enqueue(value);
    this.drainLoopback();
    return true;
  }

  private drainLoopback(): void {
    for (let message = this.loopback.shift(); message; message = this.loopback.shift()) {
      this.dispatch(this.options.id, message);
    }
  }

  private dispatch(from: string, message: Message<C>): void {
    switch (message.type) {
      case 'prepare':
        this.onPrepare(from, message.ballot, message.applied);
        break;
      case 'promise':
        this.proposer?.promised(from, message.ballot, message.votes);
        break;
      case 'accept':
        this.onAccept(from, message.vote);
        break;
      case 'accepted':
        this.proposer?.accepted(from, message.ballot, message.slot);
        break;
      case 'refused':
        this.observe(message.ballot);
        break;
      case 'heartbeat':
        this.onHeartbeat(from, message.ballot, message.applied);
        break;
      case 'status':
        this.onStatus(from, message.applied);
        break;
      case 'chosen':
        this.learner.learn(message.values);
        break;
      case 'snapshot':
        this.learner.install(message.snapshot);
        break;
    }
    if (this.members.includes(this.options.id)) this.proposer?.advance();
    else this.resign();
  }

  private onPrepare(from: string, ballot: Ballot, applied: number): void {
    const compacted = applied < this.learner.snapshot.slot;
    if (compacted && !this.options.bugs?.has('promises-compacted-slots')) {
      this.learner.teach(from, applied);
    } else if (this.acceptor.prepare(ballot)) {
      this.observe(ballot);
      const votes = this.acceptor.votes.filter(({ slot }) => slot > applied);
      this.options.send(from, { type: 'promise', ballot, votes });
    } else {
      this.refuse(from);
    }
  }

  private onAccept(from: string, vote: Vote<C>): void {
    if (this.acceptor.accept(vote)) {
      this.observe(vote.ballot);
      this.options.send(from, { type: 'accepted', ballot: vote.ballot, slot: vote.slot });
    } else {
      this.refuse(from);
    }
  }

  private onHeartbeat(from: string, ballot: Ballot, applied: number): void {
    this.observe(ballot);
    if (compare(ballot, this.highest) < 0) this.refuse(from);
    else this.resetElectionTimer();
    this.onStatus(from, applied);
  }

  private onStatus(from: string, applied: number): void {
    if (applied < this.learner.applied) this.learner.teach(from, applied);
    if (applied > this.learner.applied) this.sendStatus(from);
  }

  private sendStatus(to: string): void {
    this.options.send(to, { type: 'status', applied: this.learner.applied });
  }

  private refuse(to: string): void {
    this.options.send(to, { type: 'refused', ballot: this.highest });
  }

  /** Gives way to a higher ballot. */
  private observe(ballot: Ballot): void {
    if (compare(ballot, this.highest) <= 0) return;
    this.highest = ballot;
    this.resign();
    this.resetElectionTimer();
  }

  private resign(): void {
    this.proposer = undefined;
    clearTimeout(this.heartbeatTimer);
  }

  private resetElectionTimer(): void {
    clearTimeout(this.electionTimer);
    this.electionTimer = setTimeout(() => this.campaign(), ELECTION_MS * (1 + Math.random()));
  }

  private campaign(): void {
    const { id, storage } = this.options;
    this.resign();
    this.resetElectionTimer();
    if (!this.members.includes(id)) {
      for (const member of this.members) this.sendStatus(member);
      return;
    }
    const round = Math.max(this.highest[0], load(storage, 'round', 0)) + 1;
    save(storage, 'round', round);
    this.highest = [round, id];
    this.proposer = new Proposer(this.highest, this.learner, this.options);
    this.heartbeat();
  }

  private heartbeat(): void {
    this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);
    this.proposer?.resend();
    this.drainLoopback();
  }
}
