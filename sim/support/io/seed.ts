/** Parses and chooses seeds. */
import { UsageError } from './exit.ts';

/** Normalizes a number to decimal. Any other word is also a valid seed. */
export function parseSeed(text: string, source = '--seed'): string {
  const word = text.trim();
  if (word === '' || word.length > 100) {
    const advice = 'a number (42, 0x2a) or a word of at most 100 characters';
    throw new UsageError(`${source}: expected ${advice}, found "${word.slice(0, 40)}"`);
  }
  return /^(?:\d+|0x[\da-f]+)$/i.test(word) ? BigInt(word).toString() : word;
}

/** A random seed, short enough to copy by hand. */
export function freshSeed(): string {
  // Loaded lazily, because most commands do not need it.
  const { randomInt } = process.getBuiltinModule('node:crypto');
  return String(randomInt(0x1_0000_0000));
}

/**
 * The first of: the flag, the scenario's own seed, SCHISM_SEED, a random seed. CI can set
 * SCHISM_SEED to vary all scenarios that do not depend on a particular seed.
 */
export function chooseSeed(
  flag: string | undefined,
  own: string | number | undefined,
  env: string | undefined,
): string {
  if (flag !== undefined) return parseSeed(flag);
  if (own !== undefined) return parseSeed(String(own), 'seed');
  return env === undefined || env === '' ? freshSeed() : parseSeed(env, 'SCHISM_SEED');
}
