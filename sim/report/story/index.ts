/** Summarizes a run as a timeline of leaders, faults and messages. */
export { says, withRemark } from './marked.ts';
export type { Harm, RunTeller } from './teller.ts';
export { SHORT_RUN } from './steps/index.ts';
export { Story, type PlayAgain } from './story.ts';
export type { StoryLine, StoryData } from '../../trace/index.ts';
export { capital, count, some, withoutColours } from './format.ts';
export { foldNames } from '../../support/values/index.ts';
export { describesMessage, readableIn } from './readable.ts';
export { withoutAppendix, type Appendix, type FullStory, type TranscriptLine } from './appendix.ts';
export { ownLineIn, thrownText } from './thrown.ts';
export { withShortDigests } from './digests.ts';
export { Ends } from './ends.ts';
export { groupBy } from './group-by.ts';

// The story of programs shares these.
export { type LineKind } from './appendix.ts';
export { Descriptions, oneLine } from './descriptions.ts';
export { LARGE } from './format.ts';
export { isPartitionChange, overlapText } from './sides.ts';
export { Teller } from './teller.ts';
