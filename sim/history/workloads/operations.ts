/** The interface of an operation mix, and shared helpers that choose keys and values. */
import type { Command, Completion } from '../../engine/index.ts';

/** A uniform draw from [0, bound). */
export type Choose = (bound: number) => number;

/** Generates the operations of clients. */
export interface Operations {
  /** `client` counts from 0, `sequence` from 1. */
  next(client: number, sequence: number, choose: Choose): Command;
  /** For mixes that react to results. */
  ended?(client: number, command: Command, completion: Completion): void;
  /** A 32-bit hash of its state, if it has any. */
  hash?(lane: number): number;
  /** Stateless mixes return themselves. */
  fork(): Operations;
}

/** Keys are k1, k2, …; the first `hotKeys` of them get `hotPercent` of the operations. */
export type KeyChoice = {
  readonly keys: number;
  readonly hotKeys: number;
  readonly hotPercent: number;
};

export const oneKey: KeyChoice = Object.freeze({ keys: 1, hotKeys: 0, hotPercent: 0 });

export function chooseKey({ keys, hotKeys, hotPercent }: KeyChoice, choose: Choose): string {
  const hot = Math.min(hotKeys, keys);
  const isHot = hot > 0 && (hot === keys || withProbability(hotPercent, choose));
  return keyName(isHot ? choose(hot) : hot + choose(keys - hot));
}

export function keyName(index: number): string {
  return `k${index + 1}`;
}

/** True with the given probability. At 0 and 100 it makes no draw. */
export function withProbability(percent: number, choose: Choose): boolean {
  return percent > 0 && (percent >= 100 || choose(100) < percent);
}

/** A positive integer that is unique to this client and operation. */
export function uniqueNumber(clients: number, client: number, sequence: number): number {
  return (sequence - 1) * clients + client + 1;
}
