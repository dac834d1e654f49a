/** A run in sentences: who led, what was cut off, who asked whom. */
export { ProgramStory } from './program-story.ts';
export { Story } from './story.ts';
export type { Moment, Tale } from './tale.ts';
export { capital, count, some } from './words.ts';
