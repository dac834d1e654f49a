/**
 * Digests (§3): a 64-bit structural hash. Like the paper, the model assumes that digests are
 * collision-free; the simulated adversary does not compute collisions.
 */
import { finish, hashPlain, hex32, mixString } from '../../sim/engine/index.ts';
import type { Batch } from './messages.ts';

/** The digest of a null request (§4.4). */
export const nullDigest = 'null';

/** A digest cache. Batches are immutable, and all receivers get the same object. */
const known = new WeakMap<Batch, string>();

/** The digest of a batch's requests, in order, excluding their signatures. */
export function digestOf(batch: Batch): string {
  if (batch.length === 0) return nullDigest;
  let digest = known.get(batch);
  if (digest === undefined) {
    digest = textOf((seed) => hashOf(batch, seed));
    known.set(batch, digest);
  }
  return digest;
}

function hashOf(batch: Batch, seed: number): number {
  let hash = seed;
  for (const { client, sequence, command } of batch) {
    hash = hashPlain(hashPlain(mixString(hash, client), sequence), command);
  }
  return hash;
}

/** The digest of a state: plain data. */
export function digestOfState(snapshot: unknown): string {
  return textOf((seed) => hashPlain(seed, snapshot));
}

function textOf(hash: (seed: number) => number): string {
  return hex32(finish(hash(0x5eed))) + hex32(finish(hash(0xd16e57)));
}
