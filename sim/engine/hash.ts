/** Integer hashing: mixing for draws, structural hashes of plain data, a rolling 64-bit digest. */
import { isForkable } from './clone.ts';

/** Mixes `value` into `hash`: one round of MurmurHash3 (Appleby, 2011). */
export function mix(hash: number, value: number): number {
  let k = Math.imul(value, 0xcc9e2d51);
  k = (k << 15) | (k >>> 17);
  let h = hash ^ Math.imul(k, 0x1b873593);
  h = (h << 13) | (h >>> 19);
  return (Math.imul(h, 5) + 0xe6546b64) | 0;
}

/** MurmurHash3's finalizer: every input bit reaches every output bit. */
export function finish(hash: number): number {
  let h = hash;
  h ^= h >>> 16;
  h = Math.imul(h, 0x85ebca6b);
  h ^= h >>> 13;
  h = Math.imul(h, 0xc2b2ae35);
  return h ^ (h >>> 16);
}

export function mixString(hash: number, text: string): number {
  let h = mix(hash, text.length);
  for (let i = 0; i < text.length; i++) h = mix(h, text.charCodeAt(i));
  return h;
}

/** Mixes a number as two 32-bit halves. Fractions are rounded to thousandths, as clocks are. */
export function mixNumber(hash: number, value: number): number {
  if ((value | 0) === value) return mix(hash, value);
  const scaled = Number.isInteger(value) ? value : Math.round(value * 1000) + 0.5;
  return mix(mix(hash, scaled | 0), Math.floor(scaled / 0x1_0000_0000) | 0);
}

/**
 * Mixes a structural hash of plain data into `hash`. Field order matters, which is safe because
 * protocols build messages and states from literals. `lane` selects one of the two hashes of a
 * forkable value. With `isExact`, numbers are not rounded to thousandths.
 */
export function hashPlain(hash: number, value: unknown, lane = 0, isExact = false): number {
  switch (typeof value) {
    case 'number':
      if (isExact && !Number.isInteger(value) && Math.round(value * 1000) / 1000 !== value)
        return mixString(mix(hash, 1), String(value));
      return mixNumber(mix(hash, 1), value);
    case 'string':
      return mixString(mix(hash, 2), value);
    case 'boolean':
      return mix(hash, value ? 4 : 3);
    case 'object':
      return value === null ? mix(hash, 5) : hashObject(hash, value, lane, isExact);
    default:
      return mix(hash, 6);
  }
}

function hashObject(hash: number, value: object, lane: number, isExact: boolean): number {
  if (isForkable(value)) return mix(mix(hash, 7), value.hash(lane));
  if (Array.isArray(value)) {
    let h = mix(mix(hash, 8), value.length);
    for (let i = 0; i < value.length; i++) h = hashPlain(h, value[i], lane, isExact);
    return h;
  }
  let h = mix(hash, 9);
  for (const field of Object.keys(value)) {
    h = hashPlain(mixString(h, field), (value as Record<string, unknown>)[field], lane, isExact);
  }
  return h;
}

/** Eight hexadecimal digits. */
export function hex32(value: number): string {
  return hex8(value >>> 24) + hex8(value >>> 16) + hex8(value >>> 8) + hex8(value);
}

const HEX = Array.from({ length: 256 }, (_, byte) => byte.toString(16).padStart(2, '0'));

function hex8(value: number): string {
  return HEX[value & 0xff] as string;
}
