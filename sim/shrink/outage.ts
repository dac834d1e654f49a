/** Measures how long an outage has to last for a failure. */
import { drive } from '../support/io/index.ts';
import { unlimitedReplayer } from './timed/replayer.ts';
import type { TimedFault } from '../faults/index.ts';
import type { Failure } from '../play/index.ts';
import { settlerOf } from '../load/run/index.ts';

/** The run fails with an outage of `failsUs`. `passesUs` is 0 if none was seen to pass. */
export interface Outage {
  readonly failsUs: number;
  readonly passesUs: number;
}

/** No fault of a run of the default duration lasts this long. */
const LONG_US = 10_000_000;
const PRECISION = 0.1;

const lengthOf = ({ forUs, fault }: TimedFault) =>
  forUs ?? (fault.kind === 'stop' ? fault.restartUs : 0) ?? 0;

function lasting(one: TimedFault, us: number): TimedFault {
  if (lengthOf(one) <= us) return one;
  const { fault } = one;
  const isRestart = one.forUs === undefined && fault.kind === 'stop';
  return isRestart ? { ...one, fault: { ...fault, restartUs: us } } : { ...one, forUs: us };
}

/** Null unless the failure has a long fault. Bisects its length until `isOver`. */
export async function outageOf(failure: Failure, isOver: () => boolean): Promise<Outage | null> {
  const { timeline, subject } = failure;
  let [passesUs, failsUs] = [0, Math.max(0, ...(timeline?.faults.map(lengthOf) ?? []))];
  if (timeline === undefined || failsUs < LONG_US) return null;
  const [replayer, settle] = [unlimitedReplayer(isOver), settlerOf(subject)];
  while (failsUs - passesUs > PRECISION * Math.max(failsUs, LONG_US)) {
    const us = 100_000 * Math.round((passesUs + failsUs) / 200_000);
    const faults = timeline.faults.map((one) => lasting(one, us));
    const work = replayer.fails({ ...failure, timeline: { ...timeline, faults } });
    const world = await drive(work, settle);
    if (replayer.wasCutShort) break;
    if (world === null) passesUs = us;
    else failsUs = us;
  }
  return { failsUs, passesUs };
}
