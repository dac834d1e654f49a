/** Summarizes a run as a timeline of leaders, faults and messages. */
export { ProgramStory } from './program-story.ts';
export { Story } from './story.ts';
export type { StoryLine, StoryData } from '../../trace/index.ts';
export { capital, count, some } from './format.ts';
export { foldNames } from '../../support/values/index.ts';
export { describesMessage, readableIn } from './readable.ts';
