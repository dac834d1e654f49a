/** Intervals of 95 %. The sample is the runs, because the operations of one run are correlated. */
import { pooled, quantile, type Distribution } from './distribution.ts';

export interface Estimate {
  readonly value: number;
  /** Null for a maximum, and if only one run has the figure. */
  readonly low: number | null;
  readonly high: number | null;
  /** The number of runs that have the figure. */
  readonly runs: number;
  /** The runs support no 95 % interval, so `low` and `high` may be far too close. */
  readonly rough?: true;
}

/** The ends of the interval, if it may be shown as one of 95 %. */
export function shownInterval(estimate: Estimate | null): Pick<Estimate, 'low' | 'high'> {
  if (estimate === null || estimate.rough) return { low: null, high: null };
  return { low: estimate.low, high: estimate.high };
}

/** The 97.5th percentile of the normal distribution. */
const NORMAL = 1.96;

/** With fewer runs, rare and very large values are often all missing, and nothing shows that. */
const RUNS_FOR_LONG_TAIL = 100;

interface Shape {
  /** The values are at most 1. */
  readonly isShare?: boolean | undefined;
  readonly hasLongTail?: boolean | undefined;
}

/** The mean over runs, in constant memory (Welford's method). No figure is below 0. */
export class Mean {
  private runs = 0;
  private mean = 0;
  private squares = 0;
  private cubes = 0;

  /** A run that lacks the figure is not counted. */
  add(value: number | null): void {
    if (value === null) return;
    const distance = value - this.mean;
    const step = distance / ++this.runs;
    const square = distance * step * (this.runs - 1);
    this.mean += step;
    this.cubes += step * (square * (this.runs - 2) - 3 * this.squares);
    this.squares += square;
  }

  /**
   * How far the interval reaches below and above the mean. It is Student's, but on the side of a
   * long tail it adds the Cornish-Fisher term for the skewness of the mean.
   */
  margins(): [below: number, above: number] {
    const { runs } = this;
    const variance = this.squares / (runs - 1);
    const error = Math.sqrt(variance / runs);
    const factor = studentFactor(runs - 1);
    const skew =
      runs > 2 && error > 0 ? this.cubes / ((runs - 1) * (runs - 2) * variance * error) : 0;
    const wide = (factor + (Math.abs(skew) * (2 * NORMAL * NORMAL + 1)) / 6) * error;
    return skew > 0 ? [factor * error, wide] : [wide, factor * error];
  }

  estimate({ isShare, hasLongTail }: Shape = {}): Estimate | null {
    const { runs, mean: value } = this;
    if (runs === 0) return null;
    if (runs === 1) return { value, low: null, high: null, runs };
    // Runs that agree do not show how far another may differ.
    const agree = this.squares <= value * value * 1e-18;
    const isRough = agree || (hasLongTail && runs < RUNS_FOR_LONG_TAIL);
    const [below, above] = this.margins();
    const low = Math.max(0, value - below);
    const high = Math.min(isShare ? 1 : Infinity, value + above);
    return { value, low, high, runs, ...(isRough && { rough: true }) };
  }
}

/** The 97.5th percentile of Student's distribution: a table, then its series in 1 / degrees. */
function studentFactor(degrees: number): number {
  const series = NORMAL + (2.372 + (2.823 + 2.556 / degrees) / degrees) / degrees;
  return [12.706, 4.303, 3.182, 2.776, 2.571][degrees - 1] ?? series;
}

const BATCHES = 40;

/** Percentiles of the values of all runs. Runs are dealt into batches, which bounds the memory. */
export class Pool {
  private readonly batches: Map<number, number>[] = [];
  private runs = 0;

  add(run: Distribution): void {
    if (run.length === 0) return;
    const batch = (this.batches[this.runs++ % BATCHES] ??= new Map<number, number>());
    for (const [ms, count] of run) batch.set(ms, (batch.get(ms) ?? 0) + count);
  }

  all(): Distribution {
    return pooled(this.batches.map((batch) => [...batch]));
  }

  /** Woodruff's method: the interval of the share of samples below the value, read as times. */
  estimate(share: number): Estimate | null {
    const { runs } = this;
    const all = this.all();
    const value = quantile(all, share);
    if (value === null) return null;
    if (runs === 1 || share === 1) return { value, low: null, high: null, runs };
    const total = countUpTo(all, Infinity);
    // So few samples may all lie below the true value: under 6 for a median, and 368 for a p99.
    const isTooFew = total * Math.log(share) > Math.log(0.025);
    const at = (other: number): number => quantile(all, other) as number;
    const [up, down] = this.marginsAt(value, share, all);
    // The runs may differ more at the lower end than at the value.
    const [, further] = this.marginsAt(at(share - down), share, all);
    const low = at(share - Math.max(down, further));
    // Beyond the slowest sample, the distribution continues with its last slope.
    const slope = (at(1) - value) / (1 - share);
    const high = share + up < 1 ? at(share + up) : value + slope * up;
    return { value, low, high, runs, ...(isTooFew && { rough: true }) };
  }

  /** The margins of the share of samples up to `ms`: at least those of independent samples. */
  private marginsAt(ms: number, share: number, all: Distribution): [below: number, above: number] {
    const total = countUpTo(all, Infinity);
    const found = countUpTo(all, ms) / total;
    const excess = new Mean();
    for (const batch of this.batches) {
      const own = countUpTo(batch, ms) - found * countUpTo(batch, Infinity);
      excess.add((own * this.batches.length) / total);
    }
    const [below, above] = excess.margins();
    const least = NORMAL * Math.sqrt((share * (1 - share)) / total);
    return [Math.max(least, below), Math.max(least, above)];
  }
}

function countUpTo(counts: Iterable<Distribution[number]>, mostMs: number): number {
  let sum = 0;
  for (const [ms, count] of counts) if (ms <= mostMs) sum += count;
  return sum;
}

const LEAST_RUNS_WITH_FAULTS = 5;

/** The interval is rough if random faults hit too few of the runs to show what they do. */
export function unlessFaultsAreRare(
  estimate: Estimate | null,
  runs: number,
  spared: number,
): Estimate | null {
  const areRare = spared > 0 && runs - spared < LEAST_RUNS_WITH_FAULTS;
  return estimate !== null && areRare ? { ...estimate, rough: true } : estimate;
}

/** An interval is lopsided if one side is this many times as long as the other. */
const LOPSIDED = 1.5;

/**
 * `89 ±2`, or `52 (48–310)` for a lopsided interval. The value ends at the margin's first digit, or
 * at its second after a 1. It keeps its own first digit, because a wide interval would otherwise
 * round it to 0.
 */
export function estimateText(estimate: Estimate): string {
  const { value } = estimate;
  const { low, high } = shownInterval(estimate);
  if (low === null || high === null) return figureText(value);
  const longer = Math.max(value - low, high - value);
  const shorter = Math.min(value - low, high - value);
  if (longer === 0) return `${figureText(value)} ±0`;
  const isLopsided = longer > Math.min(value, LOPSIDED * shorter);
  const scale = isLopsided ? Math.min(low / 3 || Infinity, shorter || longer) : longer / 2;
  const exponent = Number(
    Math.min(value || Infinity, scale)
      .toExponential()
      .split('e')[1],
  );
  const unit = Number(`1e${exponent}`);
  const text = (number: number): string =>
    (Math.round(number / unit) * unit).toFixed(Math.max(0, -exponent));
  return `${text(value)} ${isLopsided ? `(${text(low)}–${text(high)})` : `±${text(longer)}`}`;
}

/** The estimate of a share, in percent. */
export function inPercent({ value, low, high, ...rest }: Estimate): Estimate {
  return { value: 100 * value, low: low && 100 * low, high: high && 100 * high, ...rest };
}

/** Three significant digits, or a whole number. */
export function figureText(value: number): string {
  return String(value >= 100 ? Math.round(value) : Number(value.toPrecision(3)));
}
