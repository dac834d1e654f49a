/** The parameters of a timed run that are known before its world is created. */
import { FAULTY_SHARE, type Draw, type FaultModel, type TimedFault } from '../../faults/index.ts';
import type { DrawLimits } from '../../faults/index.ts';
import type { Scope } from '../scope.ts';

export interface Setting {
  readonly model: FaultModel;
  readonly nodes: readonly string[];
  readonly topology: Scope['topology'];
  readonly limits: DrawLimits;
  readonly durationUs: number;
  readonly maxEvents: number;
  /** Something must come true after the faults, so every run needs its full duration. */
  readonly needsEnd: boolean;
  /** The time that a liveness invariant with an unknown deadline gets after the faults, or 0. */
  readonly wholePhaseUs: number;
  /** These may need further runs for a verdict (./added-time.ts). */
  readonly checksProgress: boolean;
  /** Its nodes are programs, whose file calls a fault can hit. */
  readonly hasFiles: boolean;
  /** A real server is under test. Its other threads go on while one waits for the disk. */
  readonly testsServer: boolean;
  readonly variesShape: boolean;
  readonly dueAtDuration: readonly string[];
  readonly supervised: readonly string[];
  readonly isWrite: Scope['isWrite'];
  /** The run has this many short faults. */
  readonly repeats?: number;
  /** Generates scripted requests, for a world without clients. */
  drawRequests(withinUs: number, draw: Draw): TimedFault[];
}

/** Without an end-of-run rule, faults may occur until this fraction of the run. */
const LATE_SHARE = 0.95;

/** The faults of a usual run end before this time. */
export function faultWindowUs({ durationUs, needsEnd }: Setting): number {
  return Math.floor(durationUs * (needsEnd ? FAULTY_SHARE : LATE_SHARE));
}
