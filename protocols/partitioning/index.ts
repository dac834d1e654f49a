/** The placement of keys, as the specification describes it. */
export { ConsistentHashRing, type RingOptions } from './ring.ts';
