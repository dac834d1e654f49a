/** Key placement by consistent hashing. */
export { ConsistentHashRing, type RingOptions } from './ring.ts';
