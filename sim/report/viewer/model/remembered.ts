/** The keys under which the pages of a course remember things in the browser's local storage. */

/** Its value is `auto`, `light` or `dark`. */
export const THEME_KEY = 'schism theme';

/** It is present once the lesson has been finished. */
export const doneKey = (lessonId: string): string => `schism done ${lessonId}`;

/** It is present once the lesson's challenge has been solved. */
export const solvedKey = (lessonId: string): string => `schism solved ${lessonId}`;
