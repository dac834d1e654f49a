/** What correct replicas execute: Castro and Liskov, §3 (safety) and §4.2. */
import type { Finding, NodeView, WorldView } from '../../../sim/engine/index.ts';
import { hasMacs, isFromClient } from './requests.ts';
import type { Slot } from '../message-log.ts';
import type { Batch } from '../messages.ts';
import type { Executed, PbftState } from '../state.ts';
import { diskOf, nodeIdOf, Positions } from '../../../invariants/index.ts';
import { contentOf, describe, hashOf, isSameBatch } from './replicas.ts';
import { pbftInvariant, type Change, type Checker } from './watch.ts';

/** The first observed execution at a sequence number: the replica and the event. */
interface First {
  readonly entry: Executed;
  readonly node: number;
  readonly event: number;
  /** The replica's incarnation, if its certificate was not yet on disk; otherwise null. */
  readonly unsyncedIn: number | null;
  /** A later execution of the same batch, which counts if a crash undoes this one. */
  readonly next: First | null;
}

/** How many sequence numbers below the highest are remembered for lagging replicas. */
const REMEMBERED = 4096;

export const agreement = pbftInvariant(
  {
    id: 'pbft/agreement',
    title: 'no two correct replicas execute different requests at one sequence number',
    source: 'Castro and Liskov 1999, §3 and §4.2',
  },
  () => new Agreement(new Positions()),
);

/** Whether a crash lost the certificate, along with the COMMIT and reply that waited for it. */
function isUndone({ nodes }: WorldView, sequence: number, first: First): boolean {
  if (first.unsyncedIn === null) return false;
  const { state, incarnation } = nodes[first.node] as NodeView;
  const hasCrashed = state === null || incarnation !== first.unsyncedIn;
  return hasCrashed && !isCertified(diskOf(nodes[first.node]), sequence, first.entry);
}

/** A replica that is alone may discard the certificate for a checkpoint in the same event. */
function isCertified(state: Partial<PbftState> | null, sequence: number, { digest }: Executed) {
  if (state?.checkpoints?.some((own) => own.sequence >= sequence) === true) return true;
  return state?.slots?.get(sequence)?.certificate?.prePrepare.digest === digest;
}

class Agreement implements Checker {
  private readonly executed: Positions<First>;

  constructor(executed: Positions<First>) {
    this.executed = executed;
  }

  onExecuted({ world, node }: Change, sequence: number, entry: Executed): Finding | null {
    let first = this.executed.get(sequence) ?? null;
    while (first !== null && isUndone(world, sequence, first)) first = first.next;
    const replica = world.nodes[node] as NodeView;
    const isUnsynced =
      isCertified(replica.state, sequence, entry) && !isCertified(replica.durable, sequence, entry);
    const unsyncedIn = isUnsynced ? replica.incarnation : null;
    const second = { entry, node, event: world.eventIndex, unsyncedIn, next: null };
    if (first === null) {
      this.executed.set(sequence, second);
      this.executed.forget(sequence - REMEMBERED);
      return null;
    }
    if (isSameBatch(first.entry.batch, entry.batch)) {
      if (first.unsyncedIn === null) return null;
      const repeated = isUnsynced
        ? { ...first, next: { ...second, next: first.next } }
        : { ...first, unsyncedIn, next: null };
      this.executed.set(sequence, repeated);
      return null;
    }
    const who = `${nodeIdOf(world, first.node)} and ${nodeIdOf(world, node)}`;
    return {
      message: `${who} execute different requests at ${sequence}`,
      facts: [first, second].map((one) => ({
        text: `${nodeIdOf(world, one.node)} executes ${describe(one.entry.batch)} at ${sequence}`,
        node: nodeIdOf(world, one.node),
        event: one.event,
      })),
    };
  }

  fork(): Checker {
    return new Agreement(this.executed.fork());
  }

  hash(): number {
    const entries: [number, string][] = [];
    this.executed.each((at, { entry }) => entries.push([at, contentOf(entry.batch)]));
    return hashOf(entries);
  }
}

export const validity = pbftInvariant(
  {
    id: 'pbft/validity',
    title: 'a correct replica executes only what a client has signed',
    source: 'Castro and Liskov 1999, §3 and §4.1',
  },
  () => new Validity(new Positions()),
);

/**
 * §5.2: a faulty replica can damage all MACs in a batch that another fetches by its digest. Such a
 * batch is valid if a correct replica has accepted an intact copy.
 */
class Validity implements Checker {
  /** With authenticators: the batches with intact proofs that correct replicas have accepted. */
  private readonly intact: Positions<readonly Batch[]>;

  constructor(intact: Positions<readonly Batch[]>) {
    this.intact = intact;
  }

  onSlot({ world, state }: Change, { sequence, batch }: Slot, old: Slot | null): null {
    if (state.options.authenticators !== true || batch === null || batch === old?.batch)
      return null;
    if (this.hasIntact(sequence, batch)) return null;
    if (!batch.every((request) => isFromClient(world, request))) return null;
    this.intact.set(sequence, [...(this.intact.get(sequence) ?? []), batch]);
    this.intact.forget(sequence - REMEMBERED);
    return null;
  }

  onExecuted({ world, node }: Change, sequence: number, { batch }: Executed): Finding | null {
    const forged = batch.find(
      (request) =>
        !isFromClient(world, request) && !(hasMacs(request) && this.hasIntact(sequence, batch)),
    );
    if (forged === undefined) return null;
    const { client } = forged;
    const name = nodeIdOf(world, node);
    const what = `${client}/${forged.sequence}`;
    return {
      message: `${name} executes ${what} at ${sequence}, which ${client} has not signed`,
      facts: [
        { text: `${name} executes ${what} at ${sequence}`, node: name, event: world.eventIndex },
      ],
    };
  }

  fork(): Checker {
    return new Validity(this.intact.fork());
  }

  private hasIntact(sequence: number, batch: Batch): boolean {
    return this.intact.get(sequence)?.some((one) => isSameBatch(one, batch)) === true;
  }
}

export const executedOnce = pbftInvariant(
  {
    id: 'pbft/executed-once',
    title:
      'a correct replica applies a request once, and never after a newer one from the same client',
    source: 'Castro and Liskov 1999, §4.1: exactly-once semantics by timestamps',
  },
  () => new ExecutedOnce(new Map()),
);

class ExecutedOnce implements Checker {
  /** By replica and client: the last request that took effect in this incarnation. */
  private readonly last: Map<number, Map<string, readonly [number, number]>>;

  constructor(last: Map<number, Map<string, readonly [number, number]>>) {
    this.last = last;
  }

  onStart({ node }: Change): void {
    this.last.delete(node);
  }

  onExecuted({ world, node }: Change, at: number, { applied }: Executed): Finding | null {
    const known = this.last.get(node) ?? new Map<string, readonly [number, number]>();
    for (const { client, sequence } of applied) {
      const [last = -1, where = 0] = known.get(client) ?? [];
      if (sequence <= last) return again(nodeIdOf(world, node), client, sequence, last, where, at);
      known.set(client, [sequence, at]);
    }
    this.last.set(node, known);
    return null;
  }

  fork(): Checker {
    return new ExecutedOnce(new Map([...this.last].map(([node, known]) => [node, new Map(known)])));
  }
}

function again(
  name: string,
  client: string,
  sequence: number,
  last: number,
  where: number,
  at: number,
): Finding {
  const now = `${client}/${sequence} takes effect at ${at}`;
  const before = `${client}/${last} took effect at ${where}`;
  return {
    message: `at ${name} ${now}, though ${before}`,
    facts: [
      { text: `at ${name} ${before}`, node: name },
      { text: `at ${name} ${now}`, node: name },
    ],
  };
}

export const executedPrefix = pbftInvariant(
  {
    id: 'pbft/executed-prefix',
    title: 'a correct replica executes all sequence numbers in order, each after committing it',
    source: 'Castro and Liskov 1999, §4.2',
  },
  () => prefixChecker,
);

const prefixChecker: Checker = {
  onExecuted({ world, node, state }, sequence, { digest }) {
    const name = nodeIdOf(world, node);
    const { log, lastExecuted, stable } = state;
    const slot = state.slots.get(sequence);
    const problem =
      log.lastIndex !== lastExecuted
        ? `reports that it has executed up to ${lastExecuted}, but has executed up to ` +
          `${log.lastIndex}`
        : sequence <= stable.sequence || isCommitted(slot, digest)
          ? null
          : `executes ${sequence}, which it has not committed`;
    if (problem === null) return null;
    return {
      message: `${name} ${problem}`,
      facts: [{ text: `${name} ${problem}`, node: name, event: world.eventIndex }],
    };
  },
  fork: () => prefixChecker,
};

function isCommitted(slot: Slot | undefined, digest: string): boolean {
  return slot?.isCommitted === true && slot.prePrepare?.digest === digest;
}
