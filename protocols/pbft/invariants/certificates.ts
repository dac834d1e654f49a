/** Certificates: Castro and Liskov, §4.2. */
import type { Finding, NodeView } from '../../../sim/engine/index.ts';
import type { Slot } from '../message-log.ts';
import type { Batch, OrderHeader } from '../messages.ts';
import {
  contentOf,
  correctQuorum,
  hashOf,
  isSameBatch,
  knowledgeOf,
  lowestStable,
  primaryIn,
} from './replicas.ts';
import { nodeIdOf } from '../../../invariants/index.ts';
import { pbftInvariant, type Change, type Checker } from './watch.ts';

interface Prepared {
  readonly sequence: number;
  readonly digest: string;
  /** The requests; null while the replica knows their digest only. */
  readonly batch: Batch | null;
  readonly node: number;
  readonly event: number;
}

export const preparedUnique = pbftInvariant(
  {
    id: 'pbft/prepared-unique',
    title: 'in one view, no two correct replicas prepare different requests at one sequence number',
    source: 'Castro and Liskov 1999, §4.2: the pre-prepare and prepare phases',
  },
  () => new PreparedUnique(new Map()),
);

class PreparedUnique implements Checker {
  /** Indexed by view and sequence number, above the lowest stable checkpoint. */
  private readonly prepared: Map<string, Prepared>;

  constructor(prepared: Map<string, Prepared>) {
    this.prepared = prepared;
  }

  onSlot({ world, node }: Change, slot: Slot, old: Slot | null): Finding | null {
    const { certificate, certified: batch, sequence } = slot;
    if (certificate === null || certificate === old?.certificate) return null;
    const { view, digest } = certificate.prePrepare;
    const second = { sequence, digest, batch, node, event: world.eventIndex };
    const first = this.prepared.get(`${view}/${sequence}`);
    if (first === undefined) {
      this.prepared.set(`${view}/${sequence}`, second);
      return null;
    }
    const isSame =
      first.digest === digest &&
      (batch === null || first.batch === null || isSameBatch(first.batch, batch));
    if (isSame) return null;
    const who = `${nodeIdOf(world, first.node)} and ${nodeIdOf(world, node)}`;
    return {
      message: `${who} are prepared for different requests at ${sequence} in view ${view}`,
      facts: [first, second].map((one) => ({
        text: `${nodeIdOf(world, one.node)} is prepared for ${requestsOf(one)}`,
        node: nodeIdOf(world, one.node),
        event: one.event,
      })),
    };
  }

  onStable({ world }: Change): null {
    const lowest = lowestStable(world);
    for (const [key, { sequence }] of this.prepared) {
      if (sequence <= lowest) this.prepared.delete(key);
    }
    return null;
  }

  fork(): Checker {
    return new PreparedUnique(new Map(this.prepared));
  }

  hash(): number {
    return hashOf([...this.prepared].map(([key, { digest }]) => [key, digest]));
  }
}

function requestsOf({ batch, digest }: Prepared): string {
  return batch === null ? digest : contentOf(batch);
}

export const committedIsPrepared = pbftInvariant(
  {
    id: 'pbft/committed-is-prepared',
    title:
      'if a correct replica commits a request, all correct members of a quorum have prepared it',
    source: 'Castro and Liskov 1999, §4.2: committed-local implies committed',
  },
  () => committedChecker,
);

const committedChecker: Checker = {
  onSlot({ world, node }, slot, old) {
    const { prePrepare, isCommitted, sequence } = slot;
    if (!isCommitted || prePrepare === null) return null;
    if (old?.isCommitted === true && old.prePrepare === prePrepare) return null;
    const holders = world.correctNodes.filter((one) => hasPrepared(one, prePrepare));
    const needed = correctQuorum(world);
    if (holders.length >= needed) return null;
    const name = nodeIdOf(world, node);
    const who = holders.map(({ id }) => id).join(', ') || 'none';
    const what = `${name} has committed ${sequence} in view ${prePrepare.view}`;
    return {
      message: `${what}, but ${needed} correct replicas must prepare it (prepared by: ${who})`,
      facts: [
        { text: what, node: name, event: world.eventIndex },
        ...holders.map(({ id }) => ({ text: `${id} has prepared it`, node: id })),
      ],
    };
  },
  fork: () => committedChecker,
};

/** Whether the replica prepared it in this view or later, or has a checkpoint that covers it. */
function hasPrepared(replica: NodeView, { sequence, view, digest }: OrderHeader): boolean {
  const { slots, stable } = knowledgeOf(replica);
  if ((stable?.sequence ?? 0) >= sequence) return true;
  const order = slots?.get(sequence)?.certificate?.prePrepare;
  return order !== undefined && order.view >= view && order.digest === digest;
}

export const certificateKept = pbftInvariant(
  {
    id: 'pbft/certificate-kept',
    title: 'a correct replica keeps what it has prepared until a stable checkpoint covers it',
    source: 'Castro and Liskov 1999, §4.3',
  },
  () => keptChecker,
);

const keptChecker: Checker = {
  onSlot(change, slot, old) {
    const before = old?.certificate?.prePrepare;
    if (before === undefined) return null;
    const after = slot.certificate?.prePrepare;
    return after !== undefined && after.view >= before.view ? null : lost(change, slot.sequence);
  },
  onDiscard(change, { sequence, certificate }) {
    return certificate === null ? null : lost(change, sequence);
  },
  fork: () => keptChecker,
};

function lost({ world, node, state }: Change, sequence: number): Finding | null {
  const { stable } = state;
  if (sequence <= stable.sequence) return null;
  const name = nodeIdOf(world, node);
  const text = `${name} discards its certificate for ${sequence}`;
  const since = `its stable checkpoint is ${stable.sequence}`;
  return {
    message: `${text}, and ${since}`,
    facts: [
      { text, node: name, event: world.eventIndex },
      { text: since, node: name },
    ],
  };
}

export const onePrePrepare = pbftInvariant(
  {
    id: 'pbft/one-pre-prepare',
    title:
      'a correct replica accepts one pre-prepare per view and sequence number, from its primary',
    source: 'Castro and Liskov 1999, §4.2',
  },
  () => orderChecker,
);

const orderChecker: Checker = {
  onSlot({ world, node }, { sequence, prePrepare }, old) {
    if (prePrepare === null || prePrepare === old?.prePrepare) return null;
    const name = nodeIdOf(world, node);
    const { view, replica, digest } = prePrepare;
    const primary = primaryIn(world, view);
    const before = old?.prePrepare ?? null;
    const isSecond = before !== null && before.view === view && before.digest !== digest;
    if (replica === primary && !isSecond) return null;
    const what = isSecond ? 'a second pre-prepare' : `a pre-prepare from ${replica}`;
    const message = `${name} accepts ${what} for ${sequence} in view ${view}`;
    return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
  },
  fork: () => orderChecker,
};

export const withinWatermarks = pbftInvariant(
  {
    id: 'pbft/within-watermarks',
    title: 'a correct replica accepts no sequence number outside its watermarks',
    source: 'Castro and Liskov 1999, §4.2: h < n ≤ H',
  },
  () => windowChecker,
);

const windowChecker: Checker = {
  onSlot({ world, node, state }, { sequence, prePrepare }, old) {
    if (prePrepare === null || prePrepare === old?.prePrepare) return null;
    const low = state.stable.sequence;
    const high = low + state.options.windowSize;
    if (sequence > low && sequence <= high) return null;
    const name = nodeIdOf(world, node);
    const message = `${name} accepts ${sequence}; its watermarks are ${low} and ${high}`;
    return { message, facts: [{ text: message, node: name, event: world.eventIndex }] };
  },
  fork: () => windowChecker,
};
