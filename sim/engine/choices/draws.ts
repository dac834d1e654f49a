/**
 * Keys for random draws. Seedrandom derives one secret per stream from the run's seed, and integer
 * hashes do the rest.
 */
import tychei from 'seedrandom/lib/tychei.js';
import { finish, mix } from '../hash.ts';
import type { Strategy } from './strategy.ts';

/** The random streams of a run. Each link has its own, so faults on one do not shift another. */
export interface Streams {
  readonly seed: string;
  readonly faults: number;
  readonly signatures: number;
  actor(index: number): number;
  link(from: number, to: number): number;
}

/** `actors` counts nodes and clients. Keys are created on first use. */
export function createStreams(seed: string, actors: number, linkSeed = seed): Streams {
  const made = new Map<string, number>();
  const key = (name: string, from = seed) => {
    let value = made.get(name);
    if (value === undefined) {
      value = tychei(`schism/1/${from}/${name}`).int32();
      made.set(name, value);
    }
    return value;
  };
  const byActor = new Int32Array(actors);
  const byLink = new Int32Array(actors * actors);
  // Links that several runs share must not count together with the actors of one. Theirs are odd.
  const actorBits = linkSeed === seed ? ~0 : ~1;
  return {
    seed,
    faults: key('faults'),
    signatures: key('signatures'),
    actor(index) {
      if (byActor[index] === 0) byActor[index] = key(`actor/${index}`) & actorBits;
      return byActor[index] as number;
    },
    link(from, to) {
      const at = from * actors + to;
      // A thousand nodes have a million links: derive each from its two ends' streams.
      if (byLink[at] === 0) {
        byLink[at] =
          finish(mix(mix(key(`from/${from}`, linkSeed), key(`to/${to}`, linkSeed)), at)) | 1;
      }
      return byLink[at] as number;
    },
  };
}

/** Streams share this many ordinal counters. A collision only makes two streams count together. */
const COUNTERS = 64;
/** A plain array, because V8 takes microseconds to copy a typed one of this size. */
const NO_DRAWS: readonly number[] = Array.from({ length: COUNTERS }, () => -1);

/**
 * Makes random draws through the strategy, keyed by stream, virtual time and ordinal. The ordinal
 * counts the draws on that stream at that time, so draws elsewhere do not shift it.
 */
export class Draws {
  readonly streams: Streams;
  readonly strategy: Strategy;
  private readonly times: number[];
  private readonly ordinals: number[];

  constructor(
    streams: Streams,
    strategy: Strategy,
    times = NO_DRAWS.slice(),
    ordinals = NO_DRAWS.slice(),
  ) {
    this.streams = streams;
    this.strategy = strategy;
    this.times = times;
    this.ordinals = ordinals;
  }

  /** An integer in [0, bound), bound at most 2^32; `now` in microseconds. */
  draw(stream: number, now: number, bound: number): number {
    if (bound <= 1) return 0;
    const counter = stream & (COUNTERS - 1);
    let ordinal = 0;
    if (this.times[counter] === now) ordinal = (this.ordinals[counter] as number) + 1;
    else this.times[counter] = now;
    this.ordinals[counter] = ordinal;
    const high = now < 0x8000_0000 ? 0 : Math.floor(now / 0x8000_0000);
    return this.strategy.draw(mix(mix(mix(stream, now & 0x7fff_ffff), high), ordinal), bound);
  }

  fork(strategy: Strategy): Draws {
    return new Draws(this.streams, strategy, this.times.slice(), this.ordinals.slice());
  }
}
