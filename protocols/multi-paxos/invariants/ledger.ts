/**
 * Records, for each slot, which proposals are on which acceptors' disks, and which of them a quorum
 * stores. The invariants use this as the ground truth for what is chosen.
 */
import { placeIn } from '../../common/index.ts';
import { finish, hashPlain, mix, type NodeId, type WorldView } from '../../../sim/engine/index.ts';
import type { Configuration, Proposal, Snapshot, Value } from '../messages.ts';
import type { MultiPaxosState } from '../state.ts';
import { nodeIdOf, Positions } from '../../../invariants/index.ts';
import { acceptQuorumOf, isSameValue, optionsOf } from './cluster.ts';
import { isHolder, nodesOf, withHolder, type Holders } from './holders.ts';

/** A proposal and all acceptors that have ever stored it. Immutable, because forks share it. */
export interface Held extends Proposal {
  readonly holders: Holders;
  /** Whether the holders include a quorum of the slot's acceptors. */
  readonly isChosen: boolean;
  /** The event in which the first holder stored it. */
  readonly event: number;
}

/** A chosen value, and how the choice was first observed. */
export interface Choice {
  readonly value: Value;
  readonly ballot: number;
  readonly node: number;
  readonly event: number;
  readonly how: 'a quorum stores it' | 'learned';
}

/** An outdated change of acceptors that has taken effect. */
interface Undoing {
  readonly slot: number;
  readonly choice: Choice;
  /** The acceptors that it has replaced. */
  readonly before: readonly NodeId[];
}

type Learner = Pick<MultiPaxosState, 'decided' | 'configurations'>;

interface Record {
  readonly held: readonly Held[];
  readonly choice: Choice | null;
}

const nothing: Record = { held: [], choice: null };

export class Ledger {
  private readonly records: Positions<Record>;
  /** Every slot up to here is chosen. */
  decided: number;
  /** Some slot is chosen, perhaps behind a hole. */
  hasChoice: boolean;
  undoing: Undoing | null;
  private configurations: readonly Configuration[];

  constructor(world: WorldView | null, from?: Ledger) {
    this.records = from?.records.fork() ?? new Positions();
    this.decided = from?.decided ?? 0;
    this.hasChoice = from?.hasChoice ?? false;
    this.undoing = from?.undoing ?? null;
    const first = world && (optionsOf(world).acceptors ?? world.nodeIds);
    this.configurations = from?.configurations ?? [{ from: 1, acceptors: first ?? [] }];
  }

  get hasChange(): boolean {
    return this.configurations.length > 1;
  }

  fork(): Ledger {
    return new Ledger(null, this);
  }

  /** Records a stored proposal. Returns a conflicting value under the same ballot, if any. */
  store(world: WorldView, node: number, slot: number, proposal: Proposal): Held | null {
    const { held, choice } = this.records.get(slot) ?? nothing;
    const { ballot, value } = proposal;
    const known = held.find((one) => one.ballot === ballot);
    if (known?.value === value && isHolder(known.holders, node)) return null;
    const holders = withHolder(known?.holders ?? null, node);
    const event = known?.event ?? world.eventIndex;
    const isChosen = known?.isChosen === true || this.isQuorum(world, slot, holders);
    const next: Held = { ballot, value: known?.value ?? value, holders, isChosen, event };
    this.records.set(slot, { held: endingWith(held, known, next), choice });
    if (known !== undefined && !isSameValue(known.value, value)) return known;
    return null;
  }

  /** Whether a quorum has accepted the proposal of this ballot in the slot. */
  chosenBy(world: WorldView, slot: number, ballot: number): boolean {
    const held = this.holdersOf(slot).find((one) => one.ballot === ballot);
    if (held === undefined) return false;
    return held.isChosen || this.isQuorum(world, slot, held.holders);
  }

  /** Records a choice. Returns an earlier choice of a different value, if any. */
  choose(slot: number, choice: Choice): Choice | null {
    const record = this.records.get(slot) ?? nothing;
    if (record.choice !== null) {
      return isSameValue(record.choice.value, choice.value) ? null : record.choice;
    }
    this.records.set(slot, { held: record.held, choice });
    this.hasChoice = true;
    return null;
  }

  /**
   * Advances the chosen prefix to track its configurations. A slot may be chosen and compacted in
   * one event. Then only the snapshot shows whether it held a configuration.
   *
   * Paxos does not say what an outdated change means, so the first learner to decide its slot shows
   * whether it takes effect. No slot that depends on it can be proposed before then.
   */
  advance(window: number, snapshot: Snapshot | null, learner: Learner | null = null): void {
    for (;;) {
      const slot = this.decided + 1;
      const choice = this.choiceOf(slot);
      if (choice === null && slot > Math.max(this.records.floor, snapshot?.slot ?? 0)) return;
      const from = slot + window;
      const before = this.acceptorsAt(Infinity);
      if (choice !== null && isOutdated(choice.value, before)) {
        if (learner === null || learner.decided < slot) return;
        if (!learner.configurations.some((one) => one.from === from)) {
          this.decided = slot;
          continue;
        }
        this.undoing = { slot, choice, before };
      }
      this.decided = slot;
      const acceptors = (choice?.value ?? snapshot?.configurations.find((one) => one.from === from))
        ?.acceptors;
      if (acceptors === undefined) continue;
      this.configurations = [...this.configurations, { from, acceptors }];
    }
  }

  /** The acceptors of a slot, which must be at most α beyond the chosen prefix. */
  acceptorsAt(slot: number): readonly NodeId[] {
    const { configurations } = this;
    let i = configurations.length - 1;
    while (i > 0 && (configurations[i] as Configuration).from > slot) i--;
    return configurations[i]?.acceptors ?? [];
  }

  holdersOf(slot: number): readonly Held[] {
    return this.records.get(slot)?.held ?? [];
  }

  choiceOf(slot: number): Choice | null {
    return this.records.get(slot)?.choice ?? null;
  }

  isForgotten(slot: number): boolean {
    return slot <= this.records.floor;
  }

  forget(base: number): void {
    this.records.forget(Math.min(base, this.decided));
  }

  hash(place: (node: number) => number): number {
    let sum = 0;
    this.records.each((slot, { held, choice }) => {
      for (const { ballot, holders, value } of held) {
        // `finish(0)` is 0, which would leave out the first node.
        const hashes = nodesOf(holders).map((node) => finish(place(node) + 1));
        const set = hashes.reduce((bits, hash) => (bits + hash) | 0, 0);
        sum = (sum + finish(hashPlain(mix(mix(slot, ballot), set), value))) | 0;
      }
      if (choice !== null) sum = (sum + finish(hashPlain(mix(slot, 7), choice.value))) | 0;
    });
    return sum;
  }

  private isQuorum(world: WorldView, slot: number, holders: Holders): boolean {
    const acceptors = this.acceptorsAt(slot);
    const quorum = acceptQuorumOf(world, acceptors.length);
    if (holders.count < quorum) return false;
    const isAcceptor = (node: number) => placeIn(acceptors, nodeIdOf(world, node)) >= 0;
    return nodesOf(holders).filter(isAcceptor).length >= quorum;
  }
}

/** Whether this is a change whose acceptors are not `before` with its additions and removals. */
function isOutdated({ request, acceptors }: Value, before: readonly NodeId[]): boolean {
  if (acceptors === undefined || request?.command.type !== 'change-membership') return false;
  const named = (field: string): string[] => {
    const names = request.command[field];
    return typeof names === 'string' ? names.split(/[\s,]+/) : [];
  };
  const isMeant = (node: NodeId): boolean =>
    (before.includes(node) || named('add').includes(node)) && !named('remove').includes(node);
  return [...before, ...acceptors].some((node) => isMeant(node) !== acceptors.includes(node));
}

/** Copies the list without `old` and with `last` appended. Sized exactly: thousands are kept. */
function endingWith<T>(list: readonly T[], old: T | undefined, last: T): T[] {
  const gone = old === undefined ? -1 : list.indexOf(old);
  const length = gone < 0 ? list.length : list.length - 1;
  const copy = new Array<T>(length + 1);
  for (let i = 0; i < length; i++) copy[i] = list[gone < 0 || i < gone ? i : i + 1] as T;
  copy[length] = last;
  return copy;
}
