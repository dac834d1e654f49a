/** The core safety properties: Paxos Made Simple §2.1 and §2.2, P2a. */
import { finish, mix, type Fact, type Finding, type WorldView } from '../../../sim/engine/index.ts';
import { compactedFact, type CompactedChange, type SlotChange } from './checker.ts';
import { ballotText, describeValue, isSameValue, lowestBase } from './cluster.ts';
import { nodeIdOf, Positions } from '../../../invariants/index.ts';
import type { Choice } from './ledger.ts';
import { paxosInvariant, type Checker, type StoredChange } from './watch.ts';

export const agreement = paxosInvariant(
  {
    id: 'multi-paxos/agreement',
    title: 'at most one value is chosen in a slot, and no node learns a different one',
    source: 'Paxos Made Simple, §2.1',
  },
  () => new Agreement(new Positions()),
);

/** A value that only a snapshot has shown. */
interface Compacted {
  readonly origin: number;
  readonly fact: Fact;
}

class Agreement implements Checker {
  /** The ledger lacks a slot that one node has proposed, decided and compacted in one event. */
  private readonly compacted: Positions<Compacted>;

  constructor(compacted: Positions<Compacted>) {
    this.compacted = compacted;
  }

  onQuorum(change: StoredChange): Finding | null {
    return this.compare(change, 'a quorum stores it');
  }

  onLearned(change: SlotChange): Finding | null {
    return this.compare(change, 'learned');
  }

  onCompacted(change: CompactedChange): Finding | null {
    const { world, ledger, slot, origin } = change;
    const first = ledger.choiceOf(slot);
    if (first !== null) {
      if (first.value.origin === origin) return null;
      return twoValues(slot, [choiceFact(world, slot, first), compactedFact(change)], 'learned');
    }
    const other = this.compacted.get(slot);
    if (other !== undefined && other.origin !== origin) {
      return twoValues(slot, [other.fact, compactedFact(change)], 'learned');
    }
    this.compacted.forget(lowestBase(world));
    if (other === undefined) this.compacted.set(slot, { origin, fact: compactedFact(change) });
    return null;
  }

  fork(): Checker {
    return new Agreement(this.compacted.fork());
  }

  hash(): number {
    let sum = 0;
    this.compacted.each((slot, { origin }) => {
      sum = (sum + finish(mix(slot, origin))) | 0;
    });
    return sum;
  }

  private compare(change: StoredChange, how: Choice['how']): Finding | null {
    const { world, node, slot, proposal } = change;
    const earlier = this.otherValue(change);
    if (earlier === null) return null;
    const second: Choice = { ...proposal, node, event: world.eventIndex, how };
    return twoValues(slot, [earlier, choiceFact(world, slot, second)], how);
  }

  /** The fact that another value was chosen in the slot, if there is one. */
  private otherValue({ world, ledger, slot, proposal: { value } }: StoredChange): Fact | null {
    const first = ledger.choiceOf(slot);
    if (first !== null) {
      return isSameValue(first.value, value) ? null : choiceFact(world, slot, first);
    }
    const other = this.compacted.get(slot);
    return other === undefined || other.origin === value.origin ? null : other.fact;
  }
}

function twoValues(slot: number, facts: Fact[], witness: Choice['how']): Finding {
  return { message: `two values are chosen in slot ${slot}`, facts, witness };
}

export const integrity = paxosInvariant(
  {
    id: 'multi-paxos/integrity',
    title: 'a chosen value never changes: no acceptor accepts another one under a higher ballot',
    source: 'Paxos Made Simple, §2.2, P2a',
  },
  () => integrityChecker,
);

const integrityChecker: Checker = {
  onAccepted({ world, node, ledger, slot, proposal }) {
    const choice = ledger.choiceOf(slot);
    if (choice === null || proposal.ballot <= choice.ballot) return null;
    if (isSameValue(choice.value, proposal.value)) return null;
    const name = nodeIdOf(world, node);
    const other = `${describeValue(proposal.value)} under ballot ${ballotText(proposal.ballot)}`;
    return {
      message: `${name} accepted a different value in slot ${slot} after one was chosen`,
      facts: [
        choiceFact(world, slot, choice),
        { text: `${name} accepted ${other}`, node: name, event: world.eventIndex },
      ],
    };
  },
  fork: () => integrityChecker,
};

function choiceFact(
  world: WorldView,
  slot: number,
  { value, ballot, node, event, how }: Choice,
): Fact {
  const name = nodeIdOf(world, node);
  const what = `${describeValue(value)} in slot ${slot} under ballot ${ballotText(ballot)}`;
  const text =
    how === 'learned'
      ? `${name} learned that ${what} is chosen`
      : `${name} completed a quorum that stores ${what}, so it was chosen`;
  return { text, node: name, event };
}
