/** The named violations of a history. A name is a key of `known`, so changing one is a break. */
import type { Alias } from '../../../sim/engine/index.ts';
import type { History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import type { Model } from '../model.ts';
import type { CheckOptions, CheckResult } from '../result.ts';

export const STALE_READ = 'stale read';
export const LOST_WRITE = 'lost write';
export const LOST_UPDATE = 'lost update';
export const APPLIED_TWICE = 'applied twice';
export const DIRTY_READ = 'dirty read';
export const FUTURE_READ = 'future read';
export const INVENTED_VALUE = 'invented value';
export const DIVERGENCE = 'divergence';
export const SUM_TOO_HIGH = 'sum too high';
export const WRONG_TOTAL = 'wrong total';

/** Operations that contradict each other, by their positions in the history. */
export interface Anomaly {
  /** The name. */
  readonly key: string;
  readonly message: string;
  /** The operations in conflict, and those whose effects they saw. */
  readonly positions: readonly number[];
  /** Default: all of `positions`. */
  readonly conflict?: readonly number[];
  /** Other names that the history neither proves nor rules out. */
  readonly mayBe?: readonly string[];
  /** Its key in the files of version 0.6.0. Default: the witness of its finding. */
  readonly alias?: Alias;
  /** Finds the further anomalies of the history, which may take many checks. */
  readonly others?: () => readonly Anomaly[];
}

/** An invalid history, and how it was checked. */
export interface Question {
  readonly history: History;
  readonly model: Model | 'list-append' | 'rw-register';
  readonly judge: (history: History, wanted?: Pick<CheckOptions, 'counterexample'>) => CheckResult;
  /** Whether the level demands that a read sees all that was confirmed before it. */
  readonly isLinearizable: boolean;
  /**
   * Only for a history that has ended: when its final reads began, or `inferred` if the last reads
   * of all clients count as such.
   */
  readonly finalReads?: number | 'inferred' | undefined;
}

/** `Stale read: c1 read …` */
export function named(key: string, text: string, positions: readonly number[]): Anomaly {
  return {
    key,
    message: `${key.charAt(0).toUpperCase()}${key.slice(1)}: ${text}`,
    positions: [...new Set(positions)].toSorted((a, b) => a - b),
  };
}

/** The first, with all the rest as its others. */
export function firstOf([first, ...rest]: readonly Anomaly[]): Anomaly | null {
  if (first === undefined) return null;
  return { ...first, others: () => [...(first.others?.() ?? []), ...rest.flatMap(withOthers)] };
}

/** For the anomaly of a part of a history, whose operations have the positions `part`. */
export function inWholeHistory(anomaly: Anomaly, part: readonly number[]): Anomaly {
  const { positions, conflict = positions, others } = anomaly;
  return {
    ...anomaly,
    positions: positions.map((index) => item(part, index)),
    conflict: conflict.map((index) => item(part, index)),
    others: () => others?.().map((one) => inWholeHistory(one, part)) ?? [],
  };
}

function withOthers({ others, ...anomaly }: Anomaly): Anomaly[] {
  return [anomaly, ...(others?.() ?? [])];
}
