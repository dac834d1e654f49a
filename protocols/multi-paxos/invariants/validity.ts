/** Only what was proposed may be chosen: Paxos Made Simple §2.1. */
import { finish, hashPlain, mix, type Finding, type WorldView } from '../../../sim/engine/index.ts';
import type { Value } from '../messages.ts';
import { nodeIdOf, Positions } from '../../../invariants/index.ts';
import {
  acceptQuorumOf,
  ballotText,
  describeValue,
  isSameValue,
  lowestBase,
  proposerOf,
  storedBy,
} from './cluster.ts';
import { paxosInvariant, type Change, type Checker, type SlotChange } from './watch.ts';

export const validity = paxosInvariant(
  {
    id: 'multi-paxos/validity',
    title: 'a slot holds only no-ops and client requests that were proposed for that slot',
    source: 'Paxos Made Simple, §2.1: only a value that has been proposed may be chosen',
  },
  (world) => new Validity(storedAtFirst(world)),
);

/** Values that are on disk at the start of a run count as proposed. */
function storedAtFirst(world: WorldView): Positions<readonly Value[]> {
  const proposed = new Positions<readonly Value[]>();
  for (let node = 0; node < world.nodes.length; node++) {
    const stored = storedBy(world, node);
    for (const { slot, value } of stored?.range(stored.base + 1, stored.last) ?? []) {
      proposed.set(slot, [...(proposed.get(slot) ?? []), value]);
    }
  }
  return proposed;
}

/** A proposer that is a quorum by itself can propose, decide and compact a slot in one event. */
function isCompactedUnseen({ world, ledger, slot, proposal }: SlotChange): boolean {
  if (acceptQuorumOf(world, ledger.acceptorsAt(slot).length) > 1) return false;
  const proposer = proposerOf(proposal.value.origin);
  return proposer in world.nodes && (storedBy(world, proposer)?.base ?? 0) >= slot;
}

class Validity implements Checker {
  /** The client requests that were proposed for each slot. */
  private readonly proposed: Positions<readonly Value[]>;

  constructor(proposed: Positions<readonly Value[]>) {
    this.proposed = proposed;
  }

  /** A proposer that decides alone within one event is trusted; see `onAccepted`. */
  onProposing({ state }: Change): null {
    // Scan from the newest slot down. Once a proposal is known, all older ones are too.
    const { nextSlot, decided, proposals } = state;
    for (let slot = nextSlot - 1; slot > decided; slot--) {
      const proposal = proposals[slot];
      if (proposal?.source !== 'request') continue;
      if (this.proposed.get(slot)?.includes(proposal.value) === true) break;
      this.take(slot, proposal.value);
    }
    return null;
  }

  onAccepted(change: SlotChange): Finding | null {
    const { world, node, state, slot, proposal } = change;
    const { value } = proposal;
    if (value.request === null || slot <= this.proposed.floor) return null;
    const known = this.proposed.get(slot) ?? [];
    if (known.some((other) => isSameValue(other, value))) return null;
    const isOwn = state.role === 'leader' && state.ballot === value.origin;
    if ((isOwn && state.chosen.get(slot)?.value === value) || isCompactedUnseen(change)) {
      this.take(slot, value);
      return null;
    }
    const name = nodeIdOf(world, node);
    const what = `${describeValue(value)} under ballot ${ballotText(proposal.ballot)}`;
    return {
      message: `${name} accepted a value in slot ${slot} that was never proposed for it`,
      facts: [
        { text: `${name} accepted ${what}`, node: name, event: world.eventIndex },
        ...known.map((other) => ({
          text: `${describeValue(other)} was proposed in slot ${slot}`,
        })),
      ],
    };
  }

  onProgress({ world, state, before }: Change): null {
    const isTruncated = state.accepted.base > (before.accepted?.base ?? 0);
    if (isTruncated) this.proposed.forget(lowestBase(world));
    return null;
  }

  fork(): Checker {
    return new Validity(this.proposed.fork());
  }

  hash(): number {
    let sum = 0;
    this.proposed.each((slot, values) => {
      for (const value of values) sum = (sum + finish(hashPlain(mix(slot, 1), value))) | 0;
    });
    return sum;
  }

  private take(slot: number, value: Value): void {
    const known = this.proposed.get(slot) ?? [];
    if (!known.includes(value)) this.proposed.set(slot, [...known, value]);
  }
}
