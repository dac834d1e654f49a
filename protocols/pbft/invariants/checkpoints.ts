/** Checkpoints: Castro and Liskov, §4.3. */
import type { Finding, NodeView } from '../../../sim/engine/index.ts';
import type { CertifiedCheckpoint, OwnCheckpoint, PbftState } from '../state.ts';
import { diskOf, nodeIdOf, Positions } from '../../../invariants/index.ts';
import { correctQuorum, hashOf, knowledgeOf } from './replicas.ts';
import { pbftInvariant, type Change, type Checker } from './watch.ts';

/** How many sequence numbers below the highest are remembered for lagging replicas. */
const REMEMBERED = 4096;

interface Taken {
  readonly digest: string;
  readonly node: number;
  readonly event: number;
  /** The incarnation of the replica, if the checkpoint was not on its disk yet; else null. */
  readonly unsyncedIn: number | null;
}

export const checkpointAgreement = pbftInvariant(
  {
    id: 'pbft/checkpoint-agreement',
    title:
      'correct replicas have the same state at a checkpoint, and it matches the certified digest',
    source: 'Castro and Liskov 1999, §4.3',
  },
  () => new CheckpointAgreement(new Positions()),
);

function isOnDisk(replica: NodeView, sequence: number): boolean {
  const { checkpoints = [], stable } = (diskOf(replica) ?? {}) as Partial<PbftState>;
  return (stable?.sequence ?? 0) >= sequence || checkpoints.some((one) => one.sequence >= sequence);
}

/** Whether a crash lost the checkpoint, along with the message that waited for the disk. */
function isUndone(replica: NodeView, sequence: number, { unsyncedIn }: Taken): boolean {
  const hasCrashed = replica.state === null || replica.incarnation !== unsyncedIn;
  return unsyncedIn !== null && hasCrashed && !isOnDisk(replica, sequence);
}

class CheckpointAgreement implements Checker {
  private readonly taken: Positions<Taken>;

  constructor(taken: Positions<Taken>) {
    this.taken = taken;
  }

  onCheckpoint(change: Change, { sequence, digest }: OwnCheckpoint): Finding | null {
    return this.compare(change, sequence, digest);
  }

  onStable(change: Change, { sequence, digest }: CertifiedCheckpoint): Finding | null {
    return this.compare(change, sequence, digest);
  }

  fork(): Checker {
    return new CheckpointAgreement(this.taken.fork());
  }

  hash(): number {
    const entries: [number, string][] = [];
    this.taken.each((at, { digest }) => entries.push([at, digest]));
    return hashOf(entries);
  }

  private compare({ world, node }: Change, sequence: number, digest: string): Finding | null {
    const first = this.taken.get(sequence);
    const replica = world.nodes[node] as NodeView;
    const unsyncedIn = isOnDisk(replica, sequence) ? null : replica.incarnation;
    const second = { digest, node, event: world.eventIndex, unsyncedIn };
    if (first === undefined || isUndone(world.nodes[first.node] as NodeView, sequence, first)) {
      this.taken.set(sequence, second);
      this.taken.forget(sequence - REMEMBERED);
      return null;
    }
    if (first.digest === digest) {
      if (unsyncedIn === null) this.taken.set(sequence, { ...first, unsyncedIn });
      return null;
    }
    const who = `${nodeIdOf(world, first.node)} and ${nodeIdOf(world, node)}`;
    return {
      message: `${who} have different states at checkpoint ${sequence}`,
      facts: [first, second].map((one) => ({
        text: `${nodeIdOf(world, one.node)} has ${one.digest} at checkpoint ${sequence}`,
        node: nodeIdOf(world, one.node),
        event: one.event,
      })),
    };
  }
}

export const stableCheckpoint = pbftInvariant(
  {
    id: 'pbft/stable-checkpoint',
    title:
      'if a correct replica marks a checkpoint stable, all correct members of a quorum have ' +
      'taken it',
    source: 'Castro and Liskov 1999, §4.3: so that others can fetch it',
  },
  () => stableChecker,
);

const stableChecker: Checker = {
  onStable({ world, node }, { sequence, digest }) {
    const holders = world.correctNodes.filter((one) => hasTaken(one, sequence, digest));
    const needed = correctQuorum(world);
    if (holders.length >= needed) return null;
    const name = nodeIdOf(world, node);
    const who = holders.map(({ id }) => id).join(', ') || 'none';
    const what = `${name} marks checkpoint ${sequence} as stable`;
    return {
      message: `${what}, but ${needed} correct replicas must take it first (taken by: ${who})`,
      facts: [{ text: what, node: name, event: world.eventIndex }],
    };
  },
  fork: () => stableChecker,
};

/** A later checkpoint also counts. */
function hasTaken(replica: NodeView, sequence: number, digest: string): boolean {
  const { checkpoints = [], stable } = knowledgeOf(replica);
  return (
    (stable?.sequence ?? 0) > sequence ||
    checkpoints.some((one) => one.sequence === sequence && one.digest === digest) ||
    checkpoints.some((one) => one.sequence > sequence)
  );
}
