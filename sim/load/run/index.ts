/** One scenario, from its text to a subject that can run. */
export { lateServersOf, openAsWritten, openScenario, withReady } from './open.ts';
export { obstacleWarning } from './obstacles.ts';
export { openRepeatable } from './repeatable.ts';
export { perSubject, readSubject, subject, subjectOf } from './subject.ts';
export { changed, draftOf, tryChanged, withDraft, withFields } from './subject.ts';
export type { ProtocolModule, Subject, SubjectInput } from './subject.ts';
export { mutantTexts, protocolText } from './complete.ts';
export { reopen, sourceOf, type SubjectSource } from './reopen.ts';
export { settlerOf } from './subject.ts';
