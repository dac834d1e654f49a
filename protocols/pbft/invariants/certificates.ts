/** Certificates: Castro and Liskov, §4.2. */
import type { Finding, NodeView, World } from '../../../sim/engine/index.ts';
import type { Slot } from '../message-log.ts';
import type { Batch, OrderHeader } from '../messages.ts';
import type { PbftState } from '../state.ts';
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
  readonly view: number;
  readonly sequence: number;
  readonly digest: string;
  /** The requests; null while the replica knows their digest only. */
  readonly batch: Batch | null;
  readonly node: number;
  readonly event: number;
  /** The replica's own vote still waited for the disk, so a crash may undo the certificate. */
  readonly isUnsynced: boolean;
}

export const preparedUnique = pbftInvariant(
  {
    id: 'pbft/prepared-unique',
    title: 'in one view, no two correct replicas prepare different requests at one sequence number',
    source: 'Castro and Liskov 1999, §4.2: the pre-prepare and prepare phases',
  },
  () => new PreparedUnique(new Map()),
);

/** Whether a replica with this state can no longer accept another pre-prepare for the slot. */
function isBound(state: Partial<PbftState> | null, { view, sequence }: Prepared): boolean {
  if ((state?.view ?? 0) > view || (state?.stable?.sequence ?? 0) >= sequence) return true;
  return state?.slots?.get(sequence)?.prePrepare?.view === view;
}

function isSame(one: Prepared, { digest, batch }: Prepared): boolean {
  if (one.digest !== digest) return false;
  return batch === null || one.batch === null || isSameBatch(one.batch, batch);
}

class PreparedUnique implements Checker {
  /**
   * Indexed by view and sequence number, above the lowest stable checkpoint. Each list ends with
   * the first certificate that no crash can undo.
   */
  private readonly prepared: Map<string, readonly Prepared[]>;

  constructor(prepared: Map<string, readonly Prepared[]>) {
    this.prepared = prepared;
  }

  /** No other node has seen a vote that a crash lost on its way to the disk. */
  onStart({ node, state }: Change): void {
    const isUndone = (one: Prepared) => one.node === node && one.isUnsynced && !isBound(state, one);
    for (const [key, known] of this.prepared) {
      const left = known.filter((one) => !isUndone(one));
      if (left.length === 0) this.prepared.delete(key);
      else this.prepared.set(key, left);
    }
  }

  onSlot({ world, node }: Change, slot: Slot, old: Slot | null): Finding | null {
    const { certificate, certified: batch, sequence } = slot;
    if (certificate === null || certificate === old?.certificate) return null;
    const { view, digest } = certificate.prePrepare;
    const event = world.eventIndex;
    const second = { view, sequence, digest, batch, node, event, isUnsynced: false };
    const known = this.prepared.get(`${view}/${sequence}`) ?? [];
    const first = known.find((one) => !isSame(one, second));
    if (first === undefined) {
      if (known.at(-1)?.isUnsynced === false) return null;
      const { disk } = (world as World).nodes[node] as World['nodes'][number];
      second.isUnsynced = disk.blocked && !isBound(disk.content, second);
      this.prepared.set(`${view}/${sequence}`, [...known, second]);
      return null;
    }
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
    for (const [key, known] of this.prepared) {
      if (known.every(({ sequence }) => sequence <= lowest)) this.prepared.delete(key);
    }
    return null;
  }

  fork(): Checker {
    return new PreparedUnique(new Map(this.prepared));
  }

  hash(): number {
    return hashOf([...this.prepared].map(([key, [first]]) => [key, first?.digest ?? '']));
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
