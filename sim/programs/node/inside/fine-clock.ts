/**
 * The clock of `performance.now` and `process.hrtime`. Code takes no virtual time, but programs
 * tell events apart by these readings, so each reading is later than the one before it.
 */
import { Machine } from '../../machine/clocks.ts';
import { running } from '../runtime.ts';
import { perProcess } from './overlay.ts';

/** Beyond this lead over the timers' clock, a reading takes only as long as the bare call. */
const LONG_LEAD_MS = 1;
const BARE_CALL_MS = 0.000_04;

/** These differ between processes, so that replicas whose timers agree read different times. */
interface Pace {
  /** From one reading to the next: 1 to 5 µs. */
  readonly stepMs: number;
  /** From an event to its handler: up to 200 µs. */
  readonly wakeMs: number;
}

/** Null if readings take no time: in a stand-in and in a class. */
function paceOfProcess(): Pace | null {
  const { seed, harsh, isStandIn } = running().startOptions;
  if (harsh === undefined || isStandIn === true) return null;
  return perProcess('pace of the clock', () => {
    const source = new Machine(~seed);
    const upToNs = (bound: number): number => (source.random32() % bound) / 1_000_000;
    return { stepMs: 0.001 + upToNs(4000), wakeMs: upToNs(200_000) };
  });
}

/** Milliseconds since the process started. The first reading at an event is that event's time. */
export function fineUptime(): number {
  const it = running();
  const uptime = it.uptime();
  const pace = paceOfProcess();
  if (pace === null) return uptime;
  const { latestReading = -Infinity, steady } = it;
  const stepMs = latestReading - steady < LONG_LEAD_MS ? pace.stepMs : BARE_CALL_MS;
  it.latestReading = Math.max(steady, latestReading + stepMs);
  return it.latestReading - it.startedSteady;
}

/** The milliseconds of `process.hrtime`. After its start, a process takes a while to wake up. */
export function hrtimeMs(): number {
  const { steady, startedSteady } = running();
  const wakeMs = steady > startedSteady ? (paceOfProcess()?.wakeMs ?? 0) : 0;
  return fineUptime() + 1000 + wakeMs;
}
