/** Tentative execution: Castro and Liskov, §5.1. */
import { nodeIdOf } from '../../../invariants/index.ts';
import type { Finding, WorldView } from '../../../sim/engine/index.ts';
import type { Confirmed } from '../../../sim/history/index.ts';
import type { Slot } from '../message-log.ts';
import type { Batch } from '../messages.ts';
import type { PbftOptions } from '../options.ts';
import type { Executed } from '../state.ts';
import { correctQuorum, hashOf } from './replicas.ts';
import { pbftInvariant, type Change, type Checker } from './watch.ts';

export const tentativeJustified = pbftInvariant(
  {
    id: 'pbft/tentative-justified',
    title:
      'a correct replica tentatively executes only what it prepared at that position in its view',
    source: 'Castro and Liskov 1999, §5.1',
  },
  () => tentativeChecker,
);

/**
 * The tentative batch depends on the slot after the committed prefix, so check when that changes.
 */
const tentativeChecker: Checker = {
  onSlot({ world, node, state }, { sequence, prePrepare, certificate }) {
    const { tentative, isActive, view } = state;
    if (tentative === null || !isActive || tentative.sequence !== sequence) return null;
    const { digest } = tentative;
    const problem =
      prePrepare?.digest !== digest
        ? `view ${view} has a different batch there`
        : certificate?.prePrepare.digest !== digest
          ? 'it has not prepared it'
          : null;
    if (problem === null) return null;
    const name = nodeIdOf(world, node);
    const what = `${name} has executed ${sequence} tentatively`;
    return {
      message: `${what}, and ${problem}`,
      facts: [
        { text: what, node: name },
        { text: `at ${name} ${problem}`, node: name, event: world.eventIndex },
      ],
    };
  },
  fork: () => tentativeChecker,
};

export const believedIsPrepared = pbftInvariant(
  {
    id: 'pbft/believed-is-prepared',
    title:
      'a client accepts tentative replies only if all correct members of a quorum prepared the ' +
      'request',
    source: 'Castro and Liskov 1999, §5.1',
  },
  () => new BelievedIsPrepared(new Map()),
);

/** A pseudo replica index: some correct replica has executed the request after commit. */
const EXECUTED = -1;

/** With fewer prepared replicas, a view change may miss all of them and lose the request. */
class BelievedIsPrepared implements Checker {
  /** By client and replica: the number of the latest request that it has prepared. */
  private readonly latest: Map<string, number>;

  constructor(latest: Map<string, number>) {
    this.latest = latest;
  }

  onSlot({ node, state }: Change, { isPrepared, batch }: Slot): null {
    if (state.options.tentative === true && isPrepared && batch !== null) this.note(batch, node);
    return null;
  }

  onExecuted({ state }: Change, _sequence: number, { batch }: Executed): null {
    if (state.options.tentative === true) this.note(batch, EXECUTED);
    return null;
  }

  onConfirmed(world: WorldView, { client, sequence, command }: Confirmed): Finding | null {
    const { tentative, readOnly } = world.options as PbftOptions;
    const needed = correctQuorum(world);
    // A replica that needs no other votes may prepare, execute and discard a request in one event.
    if (tentative !== true || needed < 2) return null;
    if (readOnly === true && command.type === 'get') return null;
    const has = (node: number) => (this.latest.get(`${client}/${node}`) ?? -1) >= sequence;
    const holders = world.correctNodes.filter(({ index }) => has(index));
    if (has(EXECUTED) || holders.length >= needed) return null;
    const what = `${client} accepts the replies to its request ${sequence}`;
    return {
      message:
        `${what}, prepared by only ${holders.length} ` +
        `of the required ${needed} correct replicas`,
      facts: [
        { text: what, event: world.eventIndex },
        ...holders.map(({ id }) => ({ text: `${id} has prepared it`, node: id })),
      ],
    };
  }

  fork(): Checker {
    return new BelievedIsPrepared(new Map(this.latest));
  }

  hash(): number {
    return hashOf([...this.latest].map(([key, sequence]) => [sequence, key]));
  }

  private note(batch: Batch, node: number): void {
    for (const { client, sequence } of batch) {
      const key = `${client}/${node}`;
      this.latest.set(key, Math.max(sequence, this.latest.get(key) ?? -1));
    }
  }
}
