/** Passes a scenario to a worker thread, which loads the user's modules and programs again. */
import { catalogue } from '../registry/index.ts';
import { openAsWritten } from './open.ts';
import { draftOf, withDraft, type Subject } from './subject.ts';

export type SubjectSource = Pick<Subject, 'text' | 'file' | 'tunedOptions'>;

export function sourceOf(subject: Subject): SubjectSource {
  const { file, tunedOptions } = subject;
  return withDraft({ file, ...(tunedOptions && { tunedOptions }) }, draftOf(subject));
}

export async function reopen(source: SubjectSource): Promise<Subject> {
  // The main thread has checked these programs.
  const opened = await openAsWritten(source.text, source.file, catalogue, { skipsCheck: true });
  if (opened.ok) return { ...opened.open, ...source };
  const problems = opened.problems.map(({ message }) => message).join('; ');
  throw new Error(`the worker cannot load the scenario: ${problems}`);
}
