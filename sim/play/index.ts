/** A run as one value, and the function that plays it. */
export { begin, Notes, prepareWith, type RecordedRun } from './begin.ts';
export { endOfFaults, endsAtHarm, HARM_US, prepareCandidate } from './candidate.ts';
export { costOf, play, type Cost, type Played, type Shortcuts, type Work } from './play.ts';
export {
  needsTime,
  passTime,
  quietUntil,
  seemsStalled,
  type Failure,
  type FaultFreePhase,
} from './run.ts';
export {
  punctual,
  readyWorld,
  startupOf,
  variantEdits,
  variantWorld,
  withNamedByzantineNodes,
} from './variants.ts';
