/** A small Multi-Paxos. Each of its traits is a safe variant or a bug. */
export type Trait =
  // Safe:
  | 'promises-per-slot'
  | 'learns-into-votes'
  | 'copies-votes'
  | 'raises-promise-in-memory'
  | 'resigns-aloud'
  | 'proposes-while-writing'
  | 'compacts'
  // Wrong:
  | 'promise-not-stored'
  | 'vote-not-stored'
  | 'replies-while-writing'
  | 'ignores-promise'
  | 'ignores-votes'
  | 'leads-too-early'
  | 'reuses-slot'
  | 'decides-too-early';

export interface Vote {
  ballot: number;
  value: string;
}

export interface Saved {
  promised: number;
  /** With `promises-per-slot`. */
  promises: Record<number, number>;
  accepted: Record<number, Vote>;
  chosen: Record<number, string>;
  compacted: number;
}

export type Message =
  | { type: 'Prepare'; ballot: number; slot: number }
  | { type: 'Promise'; ballot: number; accepted: Saved['accepted']; chosen: Saved['chosen'] }
  | { type: 'Accept'; ballot: number; slot: number; value: string }
  | { type: 'Accepted'; ballot: number; slot: number }
  | { type: 'Highest'; ballot: number }
  | { type: 'Heartbeat'; ballot: number; chosen: Saved['chosen'] };

export interface Options {
  id: string;
  members: string[];
  send: (to: string, message: Message) => void;
  storage: { load: () => Saved | null; save: (state: Saved) => void | Promise<void> };
  quorums?: { prepare: number; accept: number };
  traits?: readonly Trait[];
}

/** A ballot is ten times its round, plus the index of its node. */
export const ROUND = 10;

export class Paxos {
  readonly state: Saved;
  readonly quorums: { prepare: number; accept: number };
  isLeader = false;
  /** The highest ballot that it has heard of. */
  private highest: number;
  private ballot = 0;
  private preparedSlot = 0;
  private timer: ReturnType<typeof setTimeout> | undefined;
  private readonly queue: string[] = [];
  private readonly promisers = new Set<string>();
  private readonly adopted = new Map<number, Vote>();
  private readonly open = new Map<number, { value: string; voters: Set<string> }>();
  private readonly options: Options;

  constructor(options: Options) {
    this.options = options;
    const majority = Math.floor(options.members.length / 2) + 1;
    this.quorums = options.quorums ?? { prepare: majority, accept: majority };
    const empty = { promised: 0, promises: {}, accepted: {}, chosen: {}, compacted: 0 };
    this.state = options.storage.load() ?? empty;
    this.highest = this.state.promised;
    this.follow();
  }

  get round(): number {
    return Math.floor(this.highest / ROUND);
  }

  propose(value: string): boolean {
    if (!this.isLeader) return false;
    this.queue.push(value);
    this.advance();
    return true;
  }

  receive(from: string, message: Message): void {
    const { ballot } = message;
    const wasLeader = this.isLeader;
    if (ballot > this.highest || (ballot === this.highest && message.type === 'Heartbeat')) {
      this.highest = ballot;
      this.follow();
    }
    if ('chosen' in message) this.learn(message.chosen);
    if (message.type === 'Prepare') this.onPrepare(from, ballot, message.slot);
    else if (message.type === 'Promise') this.onPromise(from, ballot, message.accepted);
    else if (message.type === 'Accept') this.onAccept(from, ballot, message.slot, message.value);
    else if (message.type === 'Accepted') this.onAccepted(from, ballot, message.slot);
    else if (this.has('raises-promise-in-memory')) this.state.promised = this.highest;
    if (message.type === 'Highest' && wasLeader && !this.isLeader && this.has('resigns-aloud')) {
      this.send(from, { type: 'Highest', ballot: 0 });
    }
    if (message.type === 'Heartbeat') this.send(from, { type: 'Highest', ballot: this.highest });
  }

  private has(trait: Trait): boolean {
    return this.options.traits?.includes(trait) === true;
  }

  private follow(): void {
    this.isLeader = false;
    this.ballot = 0;
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.campaign(), 300 * (1 + Math.random()));
  }

  private campaign(): void {
    const { id, members } = this.options;
    this.follow();
    const ballot = ROUND * (this.round + 1) + members.indexOf(id);
    this.ballot = ballot;
    this.highest = ballot;
    for (const known of [this.promisers, this.adopted, this.open]) known.clear();
    const slot = this.firstFree();
    this.preparedSlot = slot;
    this.promise(ballot, slot);
    this.afterSave(() => this.broadcast({ type: 'Prepare', ballot, slot }));
  }

  private mayVote(ballot: number, slot: number): boolean {
    const { promised, promises } = this.state;
    return ballot >= (this.has('promises-per-slot') ? (promises[slot] ?? 0) : promised);
  }

  private promise(ballot: number, slot: number): void {
    this.state.promised = Math.max(this.state.promised, ballot);
    if (this.has('promises-per-slot')) this.state.promises[slot] = ballot;
  }

  private onPrepare(from: string, ballot: number, slot: number): void {
    if (!this.mayVote(ballot, slot)) return;
    this.promise(ballot, slot);
    const { accepted, chosen } = structuredClone(this.state);
    const reply = (): void => this.send(from, { type: 'Promise', ballot, accepted, chosen });
    if (this.has('promise-not-stored')) reply();
    else this.afterSave(reply);
  }

  private onPromise(from: string, ballot: number, accepted: Saved['accepted']): void {
    if (ballot !== this.ballot || this.isLeader) return;
    for (const [key, vote] of Object.entries(this.has('ignores-votes') ? {} : accepted)) {
      const slot = Number(key);
      if (vote.ballot > (this.adopted.get(slot)?.ballot ?? 0)) this.adopted.set(slot, vote);
      const isNewer = vote.ballot > (this.state.accepted[slot]?.ballot ?? 0);
      if (this.has('copies-votes') && isNewer) this.state.accepted[slot] = vote;
    }
    const needed = this.quorums.prepare - Number(this.has('leads-too-early'));
    if (this.promisers.add(from).size < needed) return;
    this.isLeader = true;
    this.heartbeat();
  }

  private heartbeat(): void {
    const { ballot, state, options } = this;
    if (this.has('promises-per-slot') && this.preparedSlot in state.chosen) return this.campaign();
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.heartbeat(), 100);
    for (const id of options.members) {
      if (id !== options.id) this.send(id, { type: 'Heartbeat', ballot, chosen: state.chosen });
    }
    for (const [slot, { value }] of this.open) this.offer(slot, value);
    this.advance();
  }

  private firstFree(): number {
    let slot = 1;
    while (slot in this.state.chosen || (this.open.has(slot) && !this.has('reuses-slot'))) slot++;
    return slot;
  }

  private advance(): void {
    const last = Math.max(0, ...this.adopted.keys());
    for (let slot = this.firstFree(); ; slot = Math.max(slot + 1, this.firstFree())) {
      if (this.has('promises-per-slot') && slot !== this.preparedSlot) return;
      const value = this.adopted.get(slot)?.value ?? (slot < last ? 'no-op' : this.queue.shift());
      if (value === undefined) return;
      this.open.set(slot, { value, voters: new Set() });
      this.offer(slot, value);
    }
  }

  private offer(slot: number, value: string): void {
    const { ballot } = this;
    if (this.has('proposes-while-writing')) this.onAccept(this.options.id, ballot, slot, value);
    this.broadcast({ type: 'Accept', ballot, slot, value });
  }

  private onAccept(from: string, ballot: number, slot: number, value: string): void {
    if (!this.mayVote(ballot, slot) && !this.has('ignores-promise')) return;
    if ((this.state.chosen[slot] ?? value) !== value) return;
    this.promise(ballot, slot);
    if (slot > this.state.compacted) this.state.accepted[slot] = { ballot, value };
    const reply = (): void => this.send(from, { type: 'Accepted', ballot, slot });
    if (this.has('vote-not-stored') || this.has('replies-while-writing')) reply();
    if (!this.has('vote-not-stored')) this.afterSave(reply);
  }

  private onAccepted(from: string, ballot: number, slot: number): void {
    const proposal = this.open.get(slot);
    if (ballot !== this.ballot || proposal === undefined) return;
    const needed = this.quorums.accept - Number(this.has('decides-too-early'));
    if (proposal.voters.add(from).size >= needed) this.learn({ [slot]: proposal.value });
  }

  private learn(values: Saved['chosen']): void {
    const { state } = this;
    for (const [key, value] of Object.entries(values)) {
      const slot = Number(key);
      if (slot in state.chosen) continue;
      state.chosen[slot] = value;
      this.open.delete(slot);
      if (this.has('learns-into-votes')) state.accepted[slot] = { ballot: 1, value };
    }
    while (this.has('compacts') && state.compacted + 1 in state.chosen) {
      state.compacted++;
      delete state.accepted[state.compacted];
      delete state.promises[state.compacted];
    }
  }

  private afterSave(act: () => void): void {
    const saved = this.options.storage.save(this.state);
    if (saved === undefined) act();
    else void saved.then(act);
  }

  private send(to: string, message: Message): void {
    this.options.send(to, message);
  }

  private broadcast(message: Message): void {
    for (const id of this.options.members) this.send(id, message);
  }
}
