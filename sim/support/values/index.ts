/** Values as scenarios and programs write them: durations, probabilities, names, JSON messages. */
export { durationAdvice, formatDuration, parseDuration } from './duration.ts';
export { carriedBy, jsonFrames } from './json-frames.ts';
export {
  asSent,
  exactJson,
  withSent,
  jsonMessage,
  jsonMessageText,
  parseExactly,
  readJsonMessage,
  valueText as messageValueText,
} from './json-message.ts';
export {
  commandValue,
  requestField,
  duration,
  isByzantineGroup,
  latencyShape,
  nodeRef,
  nodeRefs,
  pause,
  countedNodes,
  isOutageGroup,
  placeholders,
  ppm,
  probability,
  prose,
  signedDuration,
} from './schemas.ts';
export { loneKey, printable, show } from './show.ts';
export { longIntegersIn, parseJson } from './json.ts';
export { epochText, withBallots } from './ballots.ts';
export { foldNames } from './names.ts';
export { newerRelease } from './release.ts';
export { FILE_PATH, MODULE_PATH } from './paths.ts';
export { withoutTags } from './tags.ts';
export { hasHidden, isSameButHidden, matchesHidden } from './hidden.ts';
