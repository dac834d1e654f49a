/** Summarizes a run as a timeline of leaders, faults and messages. */
export { ProgramStory } from './program-story.ts';
export { Story } from './story.ts';
export type { Moment, Tale } from './tale.ts';
export { capital, count, some } from './words.ts';
