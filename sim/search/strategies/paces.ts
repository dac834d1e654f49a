/**
 * Runs whose faults follow each other without a break. A run costs about the same with one fault as
 * with many, and each is another attempt.
 */
import { endsProcess, type Draw, type FaultName } from '../../faults/index.ts';
import type { Shape } from '../shapes.ts';

export interface Pace {
  /** The kinds from which the aimed fault is drawn, if the model has one. */
  readonly suits: (kind: FaultName) => boolean;
  /** One in how many is struck, of the moments that have occurred `times` times. */
  odds(times: number, isBeforeReply: boolean): number;
  lengthMs(draw: Draw): number;
  /** Whether moments stay counted after a fault, so that the rare ones get their turn. */
  readonly keepsCounts: boolean;
}

/** Each may be a restart, which costs a service more than the rest of its run. */
export const PACED_FAULTS = 20;

const paces: Readonly<Record<NonNullable<Shape['pace']>, Pace>> = {
  // The next fault strikes in the recovery from the last one, or soon after it.
  dense: {
    suits: (kind) => endsProcess(kind) || kind === 'break',
    odds: (times) => 6 + times,
    lengthMs: (draw) => 1 + draw(2 << draw(9)),
    keepsCounts: false,
  },
  // A caller acts on a reply that has outlived the usual timeouts and leases.
  held: {
    suits: (kind) => ['pause', 'stall', 'partition', 'one-way'].includes(kind),
    odds: (times, isBeforeReply) => (isBeforeReply ? 1 + 2 * times : 40 * times),
    lengthMs: (draw) => 1000 + draw(6000),
    keepsCounts: true,
  },
};

/** Brief faults that end no connection cause no recovery, so such a model gets held runs only. */
export function paceFor(wanted: Shape['pace'], kinds: readonly FaultName[]): Pace | undefined {
  if (wanted === undefined || kinds.length === 0) return undefined;
  return kinds.some(paces[wanted].suits) ? paces[wanted] : paces.held;
}
