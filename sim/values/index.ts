/** Values as scenarios write them: durations, probabilities, names of nodes. */
export { durationAdvice, formatDuration, parseDuration } from './duration.ts';
export {
  commandValue,
  duration,
  isByzantineGroup,
  latencyShape,
  nodeRef,
  nodeRefs,
  pause,
  placeholders,
  ppm,
  probability,
  prose,
  signedDuration,
} from './schemas.ts';
export { loneKey, printable, show } from './show.ts';
export { parseJson } from './json.ts';
