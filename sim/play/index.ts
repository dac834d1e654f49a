/** A run as one value, and the function that plays it. */
export { begin, Notes } from './begin.ts';
export { endOfFaults, endsAtHarm, HARM_US } from './candidate.ts';
export { play, playNoting, playNow, recordingOf, recordWholeRun, type Recording } from './play.ts';
export { needsTime, type Failure, type Run } from './run.ts';
export {
  punctual,
  readyWorld,
  startupOf,
  variantEdits,
  variantWorld,
  withNamedByzantineNodes,
} from './variants.ts';
