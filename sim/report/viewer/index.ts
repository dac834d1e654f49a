/** Writes the pages that show traces and lessons. */
export { answer } from './fork/fork.ts';
export type { ForkRequest, WorkerAnswer } from './fork/request.ts';
export { embedded, isBuilt, pageOf } from './html.ts';
export { lessonEntry, lessonsIn, pageName, play } from './lessons.ts';
export type { LessonEntry, LessonRun, Played } from './lessons.ts';
export { judge, requestProblem, startProblem, type Judgement } from './live/solution.ts';
export { isPaperProtocol } from './live/protocols.ts';
export { applyChange, type Change } from './model/lesson.ts';
export { panelOf } from './model/panels.ts';
export { liveProtocols } from './model/scene.ts';
export type { PageSource } from './model/source.ts';
export { openStore } from './model/store.ts';
export { ownScript } from './own-script.ts';
export { withStates } from './with-states.ts';
export { courseOf, lessonPage, siteOf, type SiteFile } from './site.ts';
export type { Quantile, StudyPage } from './model/study.ts';
export { studyPageWriter } from './study-html.ts';
export { byzantineNodesIn } from './model/run-summary.ts';
