/** Writes the pages that show traces and lessons. */
export { embedded, isBuilt, pageOf } from './html.ts';
export { lessonsIn, play } from './lessons.ts';
export type { PageSource } from './model/source.ts';
export { openStore } from './model/store.ts';
export { ownScript } from './own-script.ts';
export { lessonPage } from './site.ts';
