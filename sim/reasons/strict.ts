/** Which warnings a value of `strict` turns into reasons. */
import type { Reason } from './reason.ts';
import { RELEASES, type Release } from './releases.ts';
import { rowOf } from './table.ts';

/** The release whose gaps make a test inconclusive. `true` means 0.8.0. */
export type Strict = boolean | Release;

/**
 * Options whose `strict` may name a release. Programs read the exported types' `strict` as a
 * boolean, so only the parameters of functions have this type.
 */
export type WithRelease<Options> = Omit<Options, 'strict'> & {
  /**
   * A release of Schism, such as `'0.10.0'`. The test is inconclusive with a gap of that release,
   * such as a check without evidence. `true` means 0.8.0. It includes `requireAllRuns`.
   */
  readonly strict?: boolean | string;
};

export function isStrict(strict: Strict | undefined): boolean {
  return strict !== undefined && strict !== false;
}

/** Whether a result with this warning is inconclusive under `strict`. */
export function isGap({ code }: Pick<Reason, 'code'>, strict: Strict | undefined): boolean {
  const row = rowOf(code);
  return row.isGap && rankOf(row.gapSince ?? row.since ?? true) <= rankOf(strict);
}

/** Whether `strict` names this release or a later one. */
export function isStrictSince(strict: Strict | undefined, release: Release): boolean {
  return rankOf(strict) >= rankOf(release);
}

export function stricterOf(one: Strict, other: Strict = false): Strict {
  return rankOf(other) > rankOf(one) ? other : one;
}

/**
 * What holds when an option meets the scenario's `strict`. The option wins, but `true` keeps a
 * named release: `--strict` must not make a test less strict.
 */
export function strictWith(option: Strict | undefined, written: Strict = false): Strict {
  return option === true ? stricterOf(option, written) : (option ?? written);
}

/** Releases are compared by position, because as text 0.10.0 comes before 0.9.0. */
function rankOf(strict: Strict = false): number {
  if (strict === false) return -1;
  return strict === true ? 0 : RELEASES.indexOf(strict);
}
