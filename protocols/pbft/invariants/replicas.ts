/** Helpers that PBFT's invariants use to read replica states and compute quorums. */
import { diskOf } from '../../../invariants/index.ts';
import { requestWithId } from '../../common/index.ts';
import { finish, hashPlain, type NodeView, type WorldView } from '../../../sim/engine/index.ts';
import type { Batch } from '../messages.ts';
import type { PbftState } from '../state.ts';

/** The incarnation of a replica that has not been observed yet. */
export const NONE = -1;

/** A replica's state; null while it is down. */
export function pbftState(world: WorldView, node: number): PbftState | null {
  return (world.nodes[node] as NodeView).state as PbftState | null;
}

/** The replica's state, or its persisted state while it is down. */
export function knowledgeOf(replica: NodeView): Partial<PbftState> {
  return replica.state ?? diskOf(replica) ?? {};
}

/** f (§3). */
export function faultsOf({ nodes }: WorldView): number {
  return Math.floor((nodes.length - 1) / 3);
}

export function primaryIn({ nodeIds }: WorldView, view: number): string | undefined {
  return nodeIds[view % nodeIds.length];
}

/** The quorum size: 2f + 1 of 3f + 1. Any two quorums share a correct replica (§4.2). */
export function quorumOf(world: WorldView): number {
  return Math.floor((world.nodes.length + faultsOf(world)) / 2) + 1;
}

/** The minimum number of correct replicas in any quorum. */
export function correctQuorum(world: WorldView): number {
  return quorumOf(world) - (world.nodes.length - world.correctNodes.length);
}

/** Every correct replica has a stable checkpoint at or above this number. */
export function lowestStable(world: WorldView): number {
  const stables = world.correctNodes.map((node) => knowledgeOf(node).stable?.sequence ?? 0);
  return stables.reduce((least, stable) => Math.min(least, stable), Infinity);
}

/** Usually the same object. Only batches from Byzantine replicas need the slow comparison. */
export function isSameBatch(one: Batch, other: Batch): boolean {
  return one === other || contentOf(one) === contentOf(other);
}

const keys = new WeakMap<Batch, string>();

/** A key that is equal exactly if two batches have the same requests in the same order. */
export function contentOf(batch: Batch): string {
  let key = keys.get(batch);
  if (key === undefined) {
    key = batch
      .map(({ client, sequence, command }) => `${client}/${sequence} ${JSON.stringify(command)}`)
      .join('; ');
    keys.set(batch, key);
  }
  return key;
}

/** `c1/3 c2/1`, or `a null request`. */
export function describe(batch: Batch): string {
  if (batch.length === 0) return 'a null request';
  return batch.map(requestWithId).join(', ');
}

/** An order-independent hash of a checker's entries. */
export function hashOf(entries: Iterable<readonly [string | number, string]>): number {
  let sum = 0;
  for (const entry of entries) sum = (sum + finish(hashPlain(11, entry))) | 0;
  return sum;
}
