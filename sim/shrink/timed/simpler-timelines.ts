/** The candidates of a timeline shrink: fewer, earlier and shorter faults. */
import {
  permits,
  withinLimits,
  type Fault,
  type FaultModel,
  type TimedFault,
} from '../../faults/index.ts';
import { fewer } from '../loop/index.ts';

/** An event other than a fault. */
export interface Moment {
  readonly atUs: number;
  /** Its kind, without the numbers of hosts: `redis<-worker SET`. */
  readonly what: string;
}

export type Faults = readonly TimedFault[];

/** The effect of a fault depends on the messages in flight, so several early times are tried. */
const EARLY_US = [0, 50, 100, 200, 400, 800, 1600].map((ms) => ms * 1000);
/** A fault is also tried next to this many early events, and next to events of the same kind. */
const NEIGHBOURS = 12;

/** Up to this many of the last faults are tried without the earlier ones. */
const TAIL = 4;

interface Options {
  readonly onlyRemoves?: boolean;
  readonly model?: FaultModel;
  /** The faults that were found. With them, one of two faults is tried alone for longer. */
  readonly drawn?: Faults | undefined;
}

/**
 * Generates simpler timelines, the largest reduction first. `moments` are the events of the run,
 * and `calm` are the events of the same run without faults.
 */
export function* simpler(
  faults: Faults,
  moments: readonly Moment[],
  calm: readonly Moment[],
  options: Options = {},
): Generator<Faults> {
  // Jumps of a clock that are moved onto each other could leave the bound of their kind.
  const isWithin = (some: Faults): boolean => withinLimits(some).length === some.length;
  const mustStayWithin = isWithin(faults);
  for (const candidate of candidatesFor(faults, moments, calm, options)) {
    if (!mustStayWithin || isWithin(candidate)) yield candidate;
  }
}

function* candidatesFor(
  faults: Faults,
  moments: readonly Moment[],
  calm: readonly Moment[],
  { onlyRemoves = false, model = {}, drawn }: Options,
): Generator<Faults> {
  const byTime = groupsOf(faults);
  for (const groups of fewer(byTime)) yield groups.flat();
  if (onlyRemoves) return yield* fewer(faults);
  yield* withPlainBreak(faults, model);
  yield* withPlainerErrors(faults);
  // A fault is often needed only because it shifts the event at which a later one is aimed.
  for (const tail of earlyTails(faults, moments, calm, Math.min(TAIL, byTime.length - 1)))
    yield tail.faults;
  if (byTime.length < faults.length) yield* fewer(faults);
  if (drawn !== undefined) yield* withoutPartner(faults, moments, drawn);
  for (const [i, { atUs }] of faults.entries()) {
    const afterUs = faults[i - 1]?.atUs ?? -1;
    for (const toUs of earlierTimes(atUs, afterUs, moments)) yield shifted(faults, i, toUs - atUs);
  }
  for (const [i, fault] of faults.entries()) {
    const { atUs, forUs = 0 } = fault;
    const halfUs = Math.ceil(forUs / 2000) * 1000;
    for (const shorterUs of new Set([1000, halfUs, Math.floor(forUs * 0.00075) * 1000])) {
      if (shorterUs <= 0 || shorterUs >= forUs) continue;
      const shorter = faults.with(i, { ...fault, forUs: shorterUs });
      // Later faults move earlier by the same amount.
      const moved = (one: TimedFault) => ({ ...one, atUs: one.atUs - forUs + shorterUs });
      const isAfter = (one: TimedFault) => one.atUs >= atUs + forUs;
      if (faults.some(isAfter)) yield shorter.map((one) => (isAfter(one) ? moved(one) : one));
      yield shorter;
    }
  }
}

/** The number of faults, in which a one-sided break counts as a break and a blackhole. */
export function weightOf(faults: Faults): number {
  const oneSided = faults.filter(({ fault }) => fault.kind === 'one-sided-break');
  return faults.length + oneSided.length;
}

/**
 * The longer of two faults alone, which may need the other only because it is a step late or too
 * short. It gets a length that the search has drawn for its kind, so the fault model allows it.
 */
function* withoutPartner(
  faults: Faults,
  moments: readonly Moment[],
  drawn: Faults,
): Generator<Faults> {
  const [longer] = faults.toSorted((a, b) => (b.forUs ?? 0) - (a.forUs ?? 0));
  if (faults.length !== 2 || longer?.forUs === undefined) return;
  const alike = drawn.filter(({ fault }) => fault.kind === longer.fault.kind);
  const forUs = Math.max(longer.forUs, ...alike.map((one) => one.forUs ?? 0));
  const earlier = moments.filter(({ atUs }) => atUs > 0 && atUs < longer.atUs);
  for (const { atUs } of earlier.slice(-NEIGHBOURS / 2).toReversed())
    yield [{ ...longer, atUs: atUs - 1, forUs }];
}

/** A report should say that a peer heard nothing only if the failure needs that. */
function* withPlainBreak(faults: Faults, model: FaultModel): Generator<Faults> {
  for (const [i, entry] of faults.entries()) {
    const { fault } = entry;
    if (fault.kind !== 'one-sided-break') continue;
    const plain = { kind: 'break', nodes: fault.nodes } as const;
    if (permits(model, plain)) yield faults.with(i, { ...entry, fault: plain });
  }
}

/** One error in place of many, and no field that the failure does not need. */
function* withPlainerErrors(faults: Faults): Generator<Faults> {
  for (const [i, entry] of faults.entries()) {
    const { fault } = entry;
    if (fault.kind !== 'error-reply') continue;
    const plainer: Fault[] = fault.count === 1 ? [] : [{ ...fault, count: 1 }];
    for (const field of ['skip', 'early', 'http', 'redis', 'locks'] as const) {
      const { [field]: stated, ...rest } = fault;
      if (stated !== undefined) plainer.push(rest);
    }
    for (const one of plainer) yield faults.with(i, { ...entry, fault: one });
  }
}

/** The last faults alone, near the start of the run, with the time that this saves. */
export function* earlyTails(
  faults: Faults,
  moments: readonly Moment[],
  calm: readonly Moment[],
  most: number,
): Generator<{ readonly faults: Faults; readonly savedUs: number }> {
  const byTime = groupsOf(faults);
  for (let kept = 1; kept <= Math.min(most, byTime.length); kept++) {
    const tail = byTime.slice(-kept).flat();
    const atUs = tail[0]?.atUs ?? 0;
    for (const toUs of likeTimes(atUs, moments, calm))
      yield { faults: shifted(tail, 0, toUs - atUs), savedUs: atUs - toUs };
  }
}

/** Faults that begin at the same time belong together. */
function groupsOf(faults: Faults): Faults[] {
  const times = [...new Set(faults.map(({ atUs }) => atUs))];
  return times.map((us) => faults.filter(({ atUs }) => atUs === us));
}

function shifted(faults: Faults, first: number, byUs: number): Faults {
  return faults.map((one, i) => (i < first ? one : { ...one, atUs: one.atUs + byUs }));
}

/** The first times in `other` that lie next to the same kinds of events as `atUs` in `own`. */
function likeTimes(atUs: number, own: readonly Moment[], other: readonly Moment[]): number[] {
  const previous = own.findLast((moment) => moment.atUs < atUs);
  const next = own.find((moment) => moment.atUs >= atUs);
  const times = [previous, next].flatMap((near) => {
    if (near === undefined) return [];
    const like = other.filter(({ what }) => what === near.what).slice(0, NEIGHBOURS / 2);
    return like.map((moment) => moment.atUs + atUs - near.atUs);
  });
  return times.filter((us) => us >= 0).toSorted((a, b) => a - b);
}

/** Times in (`afterUs`, `atUs`) for a fault, ascending. */
function earlierTimes(atUs: number, afterUs: number, moments: readonly Moment[]): number[] {
  const earlier = moments.filter((moment) => moment.atUs > afterUs && moment.atUs < atUs);
  const times = [
    ...EARLY_US.map((us) => afterUs + 1 + us),
    ...earlier.slice(0, NEIGHBOURS).map((moment) => moment.atUs + 1),
    ...likeTimes(atUs, moments, earlier),
    Math.floor((afterUs + atUs) / 2000) * 1000,
  ];
  // Moving by less than a millisecond makes no report shorter.
  const useful = times.filter((us) => us > afterUs && us <= atUs - 1000);
  return [...new Set(useful)].toSorted((a, b) => a - b);
}
