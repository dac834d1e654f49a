/** Positions of keys and of nodes: 32-bit hashes, the same on every machine. */
import { finish, mix, mixString } from '../../sim/engine/index.ts';

/** Separate seeds, so that a node is not placed at the key with the same name. */
const KEYS = 0x6b657973;
const NODES = 0x6e6f6465;

/** An integer in [0, 2^32). */
export function hashOfKey(key: string): number {
  return finish(mixString(KEYS, key)) >>> 0;
}

/** An integer in [0, 2^32) for the n-th virtual node of a node. */
export function hashOfPlace(node: string, place: number): number {
  return finish(mix(mixString(NODES, node), place)) >>> 0;
}
