/** The ways in which the faults of a `paced` run follow each other. */
import { endsProcess, pick, type Draw, type FaultName } from '../../faults/index.ts';
import type { PaceName } from '../shapes.ts';
import type { Role } from './moments.ts';

export interface Pace {
  /** The kinds from which the aimed fault is drawn, if the model has one. */
  readonly suits: (kind: FaultName) => boolean;
  /** The share of the faults that each kind of event gets. */
  readonly weights: Readonly<Record<Role, number>>;
  /** The mean time from the end of a fault to the next one, in a busy program. */
  readonly waitUs: number;
  /** The chance of a fault before a kind of write is answered for the first time. */
  readonly novelty: number;
  /** How many idle times in four end in a recovery. */
  readonly beforeTimerOfFour: number;
  /** Times without a fault after each, in which its harm can show. */
  readonly restsMs: readonly number[];
  readonly lengthMs: (draw: Draw) => number;
}

const resets = (kind: FaultName) =>
  endsProcess(kind) || ['break', 'one-sided-break', 'upgrade', 'new-address'].includes(kind);
const holds = (kind: FaultName) => ['pause', 'stall', 'partition', 'one-way'].includes(kind);
const briefMs = (draw: Draw) => 1 + draw(2 << draw(9));
const evenly = { write: 1, written: 1, midway: 1, reply: 1, other: 1 };

/** Usual timeouts and leases. A short hold leaves time for more of them. */
const TIMEOUTS_MS = [1000, 1000, 2000, 2000, 2000, 3000, 4000, 5000];

export const paces: Readonly<Record<PaceName, Pace>> = {
  // A request has done some of its writes, or has done them and not answered.
  cut: {
    suits: (kind) => resets(kind) || kind === 'error-reply',
    weights: { write: 16, written: 24, midway: 40, reply: 2, other: 1 },
    waitUs: 150_000,
    novelty: 0.15,
    beforeTimerOfFour: 2,
    restsMs: [10, 10, 150, 400, 700],
    lengthMs: briefMs,
  },
  // A caller acts on a reply, or a server on a request, that has outlived a timeout or a lease.
  held: {
    suits: holds,
    weights: { write: 20, written: 16, midway: 120, reply: 8, other: 1 },
    waitUs: 400_000,
    novelty: 0.08,
    beforeTimerOfFour: 0,
    restsMs: [0, 50, 300],
    lengthMs: (draw) => pick(draw, TIMEOUTS_MS) + 100 + draw(1200),
  },
  // The next fault strikes in the reconnect, the retry or the replay of a log.
  recovery: {
    suits: resets,
    weights: evenly,
    waitUs: 20_000,
    novelty: 0.12,
    beforeTimerOfFour: 4,
    restsMs: [0, 0, 0, 500],
    lengthMs: briefMs,
  },
  // Work is overtaken, but nothing times out.
  flapping: {
    suits: () => true,
    weights: { write: 8, written: 8, midway: 16, reply: 4, other: 1 },
    waitUs: 100_000,
    novelty: 0.15,
    beforeTimerOfFour: 4,
    restsMs: [10, 400],
    lengthMs: (draw) => 50 + draw(pick(draw, [300, 900])),
  },
};

/** One connection is held for a few round trips, so that others overtake it. See `isMild`. */
export const mildPace: Pace = {
  ...paces.flapping,
  suits: (kind) => kind === 'stall' || kind === 'delay',
  beforeTimerOfFour: 0,
  lengthMs: (draw) => 10 + draw(pick(draw, [50, 250])),
};

/** A model without faults for the wanted pace gets one for which it has some. */
export function paceFor(wanted: PaceName, kinds: readonly FaultName[]): Pace {
  const second = wanted === 'cut' ? paces.held : wanted === 'held' ? paces.cut : paces.flapping;
  return [paces[wanted], second].find(({ suits }) => kinds.some(suits)) ?? paces[wanted];
}
