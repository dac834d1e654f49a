/** Compares the cost of a find in two measurements. Finds arrive independently, at a fixed rate. */

export interface Finds {
  readonly finds: number;
  readonly work: number;
}

/** A corpus of 100 unchanged bugs then shows a false loss in under 1 % of all new draws. */
const RARE = 1e-4;

/**
 * The chance of so few finds `now`, if a find costs what it did `before`. Each find of both then
 * falls into `now` with that side's share of the work, so this is a binomial tail.
 */
export function chanceOfSoFew(before: Finds, now: Finds): number {
  const all = before.finds + now.finds;
  const share = now.work / (before.work + now.work);
  let ways = 1;
  let chance = 0;
  for (let k = 0; k <= now.finds; k++) {
    chance += ways * share ** k * (1 - share) ** (all - k);
    ways *= (all - k) / (k + 1);
  }
  return chance;
}

/** Whether the spread of seeds cannot explain the higher cost. */
export function isClearlyDearer(before: Finds, now: Finds): boolean {
  return chanceOfSoFew(before, now) < RARE;
}
