/** Summarizes a run as a timeline of leaders, faults and messages. */
export { ProgramStory } from './program-story.ts';
export { says, withRemark } from './marked.ts';
export type { Harm } from './moments.ts';
export { SHORT_RUN } from './steps/index.ts';
export { Story, type PlayAgain } from './story.ts';
export type { StoryLine, StoryData } from '../../trace/index.ts';
export { capital, count, some, withoutColours } from './format.ts';
export { foldNames } from '../../support/values/index.ts';
export { describesMessage, readableIn } from './readable.ts';
export { withoutAppendix, type Appendix, type FullStory, type TranscriptLine } from './appendix.ts';
export { ownLineIn, thrownText } from './thrown.ts';
export { Ends } from './ends.ts';
export { groupBy } from './words.ts';
