/** Applies chosen values in order, and knows the members of each slot in the window. */
import { load, save } from '../storage.ts';
import type { Acceptor } from './acceptor.ts';
import { type Configuration, type Options, type Snapshot, type Value, WINDOW } from './types.ts';

export class Learner<C> {
  applied = 0;
  snapshot: Snapshot;
  configurations: Configuration[];
  private readonly chosen: Map<number, Value<C>>;
  private readonly options: Options<C>;
  private readonly acceptor: Acceptor<C>;

  constructor(options: Options<C>, acceptor: Acceptor<C>) {
    this.options = options;
    this.acceptor = acceptor;
    const configurations = [{ firstSlot: 1, members: options.members }];
    this.snapshot = load(options.storage, 'snapshot', { slot: 0, configurations, state: '' });
    this.configurations = this.snapshot.configurations;
    this.chosen = new Map(load<[number, Value<C>][]>(options.storage, 'chosen', []));
  }

  /** Brings the application to the snapshot, and applies what was chosen after it. */
  recover(): void {
    this.applied = this.snapshot.slot;
    this.configurations = this.snapshot.configurations;
    if (this.applied > 0) this.options.snapshots?.restore(this.snapshot.state, this.applied);
    this.applyChosen();
  }

  membersAt(slot: number): string[] {
    return this.configurations.findLast(({ firstSlot }) => firstSlot <= slot)?.members ?? [];
  }

  /** The current members, and those of changes that are chosen but do not hold yet. */
  audience(): string[] {
    const coming = this.configurations.filter(({ firstSlot }) => firstSlot > this.applied);
    return [...new Set([...this.membersAt(this.applied + 1), ...coming.flatMap((c) => c.members)])];
  }

  learn(values: [number, Value<C>][]): void {
    const fresh = values.filter(([slot]) => slot > this.applied && !this.chosen.has(slot));
    if (fresh.length === 0) return;
    for (const [slot, value] of fresh) this.chosen.set(slot, value);
    save(this.options.storage, 'chosen', [...this.chosen]);
    this.applyChosen();
  }

  /** Sends a peer what it lacks. */
  teach(peer: string, applied: number): void {
    if (applied < this.snapshot.slot) {
      this.options.send(peer, { type: 'snapshot', snapshot: this.snapshot });
    }
    const values = [...this.chosen].filter(([slot]) => slot > applied);
    if (values.length > 0) this.options.send(peer, { type: 'chosen', values });
  }

  install(snapshot: Snapshot): void {
    if (snapshot.slot <= this.applied) return;
    if (!this.options.bugs?.has('snapshot-not-stored')) {
      save(this.options.storage, 'snapshot', snapshot);
    }
    this.compact(snapshot);
    this.recover();
  }

  private applyChosen(): void {
    for (;;) {
      const value = this.chosen.get(this.applied + 1);
      if (!value) break;
      this.applied++;
      if (value.kind === 'command') this.options.apply(value.command, this.applied);
      if (value.kind === 'members') {
        const delay = this.options.bugs?.has('change-applies-at-once') ? 1 : WINDOW;
        const next = { firstSlot: this.applied + delay, members: value.members };
        this.configurations = [...this.configurations, next];
      }
    }
    const { snapshots } = this.options;
    if (snapshots && this.applied - this.snapshot.slot >= snapshots.every) {
      this.takeSnapshot(snapshots.take());
    }
  }

  private takeSnapshot(state: string): void {
    const snapshot = { slot: this.applied, configurations: this.configurations, state };
    save(this.options.storage, 'snapshot', snapshot);
    this.compact(snapshot);
  }

  private compact(snapshot: Snapshot): void {
    this.snapshot = snapshot;
    for (const slot of this.chosen.keys()) {
      if (slot <= snapshot.slot) this.chosen.delete(slot);
    }
    this.acceptor.forgetThrough(snapshot.slot);
  }
}
