/**
 * After each event, finds what changed on the node and calls only the hooks for those changes. An
 * event that changes nothing costs a few comparisons.
 */
import { finish, merged, mix } from '../../../sim/engine/index.ts';
import type { Invariant, Monitor, NodeView, WorldView } from '../../../sim/engine/index.ts';
import { ask, hooksOf, type Hooks } from '../../../invariants/index.ts';
import type { Proposal } from '../messages.ts';
import type { Slots } from '../slots.ts';
import {
  hookNames,
  type Answer,
  type Before,
  type Change,
  type Checker,
  type CompactedChange,
  type SlotChange,
  type StoredChange,
} from './checker.ts';
import { lowestBase, optionsOf, stateOf, storedBy } from './cluster.ts';
import { Ledger, type Choice } from './ledger.ts';

export type { Change, Checker, SlotChange, StoredChange } from './checker.ts';

type Facts = Pick<Invariant, 'id' | 'title' | 'source' | 'isEarlyWarning' | 'isOnDemand'>;

const makers = new Map<string, (world: WorldView) => Checker>();
/** The ids of the invariants whose subject is a change of acceptors. */
const ofChanges = new Set<string>();

/** Builds an invariant whose checker runs in the monitor that all of them share. */
export function paxosInvariant(facts: Facts, create: (world: WorldView) => Checker): Invariant {
  makers.set(facts.id, create);
  if (facts.isOnDemand === true) ofChanges.add(facts.id);
  return {
    ...facts,
    correctOnly: true,
    create: (world) => together(world, [facts]),
    together,
  };
}

function together(world: WorldView, invariants: readonly Facts[]): Monitor {
  const checkers = invariants.map(({ id }) =>
    (makers.get(id) as (of: WorldView) => Checker)(world),
  );
  const hooks = hooksOf(invariants, checkers, hookNames);
  return new Watch(hooks, invariants, checkers, new Ledger(world), []);
}

const unseen: Before = {
  incarnation: -1,
  promised: 0,
  promisedSince: -1,
  leads: -1,
  decided: 0,
  applied: 0,
  accepted: null,
  stored: null,
  chosen: null,
  promises: 0,
  ballot: 0,
  recoversUpTo: 0,
};

type PaxosHooks = Hooks<Checker, (typeof hookNames)[number]>;

class Watch implements Monitor {
  private readonly hooks: PaxosHooks;
  private readonly invariants: readonly Facts[];
  private readonly checkers: readonly Checker[];
  private readonly ledger: Ledger;
  /** Indexed by node. Elements are replaced, never mutated. */
  private readonly seen: Before[];
  private hasLed = false;

  constructor(
    hooks: PaxosHooks,
    invariants: readonly Facts[],
    checkers: readonly Checker[],
    ledger: Ledger,
    seen: Before[],
  ) {
    this.hooks = hooks;
    this.invariants = invariants;
    this.checkers = checkers;
    this.ledger = ledger;
    this.seen = seen;
  }

  get hasSeenDecision(): boolean {
    return this.ledger.hasChoice;
  }

  get unjudged(): readonly string[] {
    if (this.ledger.hasChange) return [];
    return this.invariants.filter(({ isOnDemand }) => isOnDemand).map(({ id }) => id);
  }

  /** A scenario that names an invariant of changes gets it listed, also in a run without one. */
  get vacuous(): readonly string[] {
    const hasSubject = (id: string): boolean =>
      ofChanges.has(id) ? this.ledger.hasChange : this.hasLed || this.ledger.hasChoice;
    return this.invariants.map(({ id }) => id).filter((id) => !hasSubject(id));
  }

  afterEvent(world: WorldView, node: number): Answer {
    const atStart = this.seen.length === 0 ? this.lookAtInitialDisks(world) : null;
    if (atStart !== null) return atStart;
    const known = this.seen[node] ?? unseen;
    const stored = storedBy(world, node);
    const state = stateOf(world, node);
    let finding: Answer = null;
    if (stored !== null && stored.version !== known.stored?.version) {
      finding = this.lookAtDisk(world, node, stored, known);
    }
    if (state === null) {
      this.note(node, merged(known, { stored }));
      return finding;
    }
    const { incarnation } = world.nodes[node] as NodeView;
    const before =
      known.incarnation === incarnation ? known : merged(unseen, { incarnation, stored });
    const change = { world, node, state, before, ledger: this.ledger };
    finding ??= this.lookAtState(change, known.incarnation !== incarnation);
    this.noteState(change, stored);
    return finding;
  }

  fork(): Monitor {
    const checkers = this.checkers.map((checker) => checker.fork());
    const { hooks, invariants, ledger, seen } = this;
    const copy = new Watch(hooks, invariants, checkers, ledger.fork(), seen.slice());
    copy.hasLed = this.hasLed;
    return copy;
  }

  hash(place = (node: number) => node): number {
    let h = this.ledger.hash(place);
    for (const checker of this.checkers) h = mix(h, checker.hash?.(place) ?? 0);
    let sum = 0;
    for (let node = 0; node < this.seen.length; node++) {
      const { promised, leads } = this.seen[node] ?? unseen;
      sum = (sum + finish(mix(mix(place(node), promised), leads))) | 0;
    }
    return mix(h, sum);
  }

  /** The first node's acceptances can be judged only with what the other disks have chosen. */
  private lookAtInitialDisks(world: WorldView): Answer {
    for (let node = 0; node < world.nodes.length; node++) {
      const stored = storedBy(world, node);
      if (stored === null) continue;
      this.note(node, merged(unseen, { stored }));
      const finding = this.lookAtDisk(world, node, stored, unseen);
      if (finding !== null) return finding;
    }
    return null;
  }

  /** Checks whether new proposals on a disk complete a quorum. */
  private lookAtDisk(world: WorldView, node: number, stored: Slots, known: Before): Answer {
    const { ledger } = this;
    this.advance(world, node);
    for (const slot of filled(stored, known.stored)) {
      const proposal = stored.get(slot);
      if (proposal === undefined || proposal === known.stored?.get(slot)) continue;
      const about: StoredChange = { world, node, ledger, slot, proposal };
      const other = ledger.store(world, node, slot, proposal);
      let finding = other === null ? null : ask(this.hooks.onConflict, this.checkers, about, other);
      if (finding !== null) return finding;
      if (!ledger.chosenBy(world, slot, proposal.ballot)) continue;
      finding = ask(this.hooks.onQuorum, this.checkers, about);
      this.choose(world, node, slot, proposal, 'a quorum stores it');
      // This slot may have chosen the configuration of the next slot on this disk.
      this.advance(world, node);
      if (finding !== null) return finding;
    }
    if (stored.base > (known.stored?.base ?? 0)) ledger.forget(lowestBase(world));
    return null;
  }

  private lookAtState(change: Change, isNewLife: boolean): Answer {
    const { state, before } = change;
    const { accepted, chosen, role } = state;
    let finding: Answer = null;
    if (role === 'leader') finding = ask(this.hooks.onProposing, this.checkers, change);
    if (isNewLife || state.promised !== before.promised) {
      finding ??= ask(this.hooks.onPromised, this.checkers, change);
    }
    if (role === 'leader' && state.ballot !== before.leads) {
      this.hasLed = true;
      finding ??= ask(this.hooks.onLead, this.checkers, change);
    }
    if (accepted.version !== before.accepted?.version) {
      finding ??= this.lookAtSlots(this.hooks.onAccepted, change, accepted, before.accepted);
    }
    if (chosen.version !== before.chosen?.version) {
      finding ??= this.lookAtSlots(this.hooks.onLearned, change, chosen, before.chosen);
      this.advance(change.world, change.node);
      if (!isNewLife) finding ??= this.lookAtBase(change);
    }
    if (isNewLife || state.decided !== before.decided || state.applied !== before.applied) {
      finding ??= ask(this.hooks.onProgress, this.checkers, change);
    }
    if (role !== 'leader' && before.leads >= 0) {
      finding ??= ask(this.hooks.onStepDown, this.checkers, change);
    }
    if (role === 'follower') return finding;
    if (state.promises.length !== before.promises || state.ballot !== before.ballot) {
      finding ??= ask(this.hooks.onCounted, this.checkers, change);
    }
    return finding;
  }

  /** A snapshot can take a slot out of `chosen` before it was seen there. */
  private lookAtBase(change: Change): Answer {
    const { base: slot, baseOrigin: origin } = change.state.chosen;
    if (slot <= change.before.decided || origin === 0) return null;
    const about: CompactedChange = merged(change, { slot, origin });
    return ask(this.hooks.onCompacted, this.checkers, about);
  }

  private lookAtSlots(
    hook: PaxosHooks['onAccepted' | 'onLearned'],
    { world, node, state, before, ledger }: Change,
    slots: Slots,
    old: Slots | null,
  ): Answer {
    let finding: Answer = null;
    for (const slot of filled(slots, old)) {
      const proposal = slots.get(slot);
      const was = old?.get(slot);
      // When all slots have to be scanned, most are unchanged.
      if (proposal === undefined || proposal === was) continue;
      const about: SlotChange = { world, node, state, before, ledger, slot, proposal, was };
      finding ??= ask(hook, this.checkers, about);
      if (hook === this.hooks.onLearned) this.choose(world, node, slot, proposal, 'learned');
    }
    return finding;
  }

  private choose(
    { eventIndex: event }: WorldView,
    node: number,
    slot: number,
    { ballot, value }: Proposal,
    how: Choice['how'],
  ): void {
    if (this.ledger.choiceOf(slot) !== null) return;
    this.ledger.choose(slot, { ballot, value, node, event, how });
  }

  private advance(world: WorldView, node: number): void {
    const state = stateOf(world, node);
    this.ledger.advance(optionsOf(world).window, state?.snapshot ?? null, state);
  }

  private note(node: number, before: Before): void {
    while (this.seen.length <= node) this.seen.push(unseen);
    this.seen[node] = before;
  }

  private noteState({ world, node, state, before }: Change, stored: Slots | null): void {
    const { promised, decided, applied, accepted, chosen, promises, ballot } = state;
    const leads = state.role === 'leader' ? ballot : -1;
    const isSame =
      before === this.seen[node] &&
      promised === before.promised &&
      accepted.version === before.accepted?.version &&
      chosen.version === before.chosen?.version &&
      stored === before.stored &&
      leads === before.leads &&
      ballot === before.ballot &&
      promises.length === before.promises &&
      decided === before.decided &&
      applied === before.applied;
    if (isSame) return;
    this.note(node, {
      incarnation: before.incarnation,
      promised,
      promisedSince: promised === before.promised ? before.promisedSince : world.eventIndex,
      leads,
      decided,
      applied,
      accepted: copyOf(accepted, before.accepted),
      stored,
      chosen: copyOf(chosen, before.chosen),
      promises: promises.length,
      ballot,
      recoversUpTo: state.recoversUpTo,
    });
  }
}

function copyOf(slots: Slots, before: Slots | null): Slots {
  return before !== null && slots.version === before.version ? before : slots.fork();
}

/** The slots filled since `before`, or all slots if that is unknown. */
function filled(slots: Slots, before: Slots | null): readonly number[] {
  const recent = before === null ? null : slots.filledSince(before.changes);
  return recent ?? slots.range(slots.base + 1, slots.last).map(({ slot }) => slot);
}
