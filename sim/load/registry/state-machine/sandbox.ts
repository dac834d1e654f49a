/**
 * Gives a user's function the clock and randomness of its replica. A function that reads them then
 * differs between replicas, as in production, but the run still reproduces from its seed.
 */
/// <reference lib="esnext.temporal" />
import { limited, type Callee } from '../calls.ts';

export interface Sources {
  readonly callee: Callee;
  /** The replica or client. */
  readonly node: string;
  /** Milliseconds since the run began. */
  readonly now: number;
  /** An integer in [0, bound). */
  readonly draw: (bound: number) => number;
}

const EPOCH = Date.UTC(2026, 0, 1);
const RANGE = 0x1_0000_0000;

type Patch = readonly [owner: object, name: string, value: unknown];

function temporalPatches(instant: () => Temporal.Instant): Patch[] {
  const zoned = (zone: Temporal.TimeZoneLike = 'UTC') => instant().toZonedDateTimeISO(zone);
  return [
    [Temporal.Now, 'instant', instant],
    [Temporal.Now, 'zonedDateTimeISO', zoned],
    [Temporal.Now, 'plainDateTimeISO', (zone?: string) => zoned(zone).toPlainDateTime()],
    [Temporal.Now, 'plainDateISO', (zone?: string) => zoned(zone).toPlainDate()],
    [Temporal.Now, 'plainTimeISO', (zone?: string) => zoned(zone).toPlainTime()],
  ];
}

/** Adds the names of the sources that `call` has read to `used`. */
export function withSources<Result>(
  sources: Sources,
  used: Set<string>,
  call: () => Result,
): Result {
  const noting =
    <Value>(name: string, read: () => Value) =>
    () => {
      used.add(name);
      return read();
    };
  const epochMs = EPOCH + Math.floor(sources.now);
  const now = noting('the clock (Date)', () => epochMs);
  const instant = noting('the clock (Temporal.Now)', () =>
    Temporal.Instant.fromEpochMilliseconds(epochMs),
  );
  const date = new Proxy(Date, {
    construct: (real, given) => Reflect.construct(real, given.length > 0 ? given : [now()]) as Date,
    get: (real, name) => (name === 'now' ? now : (Reflect.get(real, name) as unknown)),
  });
  const uuid = () =>
    'xxxxxxxx-xxxx-4xxx-8xxx-xxxxxxxxxxxx'.replaceAll('x', () => sources.draw(16).toString(16));
  const patches: readonly Patch[] = [
    [globalThis, 'Date', date],
    ...('Temporal' in globalThis ? temporalPatches(instant) : []),
    [Math, 'random', noting('Math.random()', () => sources.draw(RANGE) / RANGE)],
    [performance, 'now', noting('performance.now()', () => sources.now)],
    [crypto, 'randomUUID', noting('crypto.randomUUID()', uuid)],
  ];
  const before = patches.map(([owner, name]) => Reflect.get(owner, name) as unknown);
  undo = () => patches.forEach(([owner, name], i) => Reflect.set(owner, name, before[i]));
  try {
    // The time limit reads the real clock, so it begins first.
    return limited(sources.callee, sources.node, () => {
      for (const [owner, name, value] of patches) Reflect.set(owner, name, value);
      return call();
    });
  } finally {
    restoreSources();
  }
}

let undo: (() => void) | null = null;

/** Also call it after a time limit, which skips `finally`. */
export function restoreSources(): void {
  undo?.();
  undo = null;
}
