/** Whether a trace gets the secrets that it was recorded with. */
import { statSync } from 'node:fs';
import {
  isScenarioFile,
  sourcesInEnvFiles,
  sourcesOf,
  testFileOf,
  valuesInFile,
} from '../load/registry/index.ts';
import type { ValueOf } from '../load/registry/index.ts';
import { draftOf, type Subject } from '../load/run/index.ts';
import type { ArtifactPaths } from '../report/index.ts';
import { Draft } from '../scenario/index.ts';
import { referencesIn, secretOf, sourceText, type SecretSource } from '../support/io/index.ts';
import type { TraceEnds, TraceFooter } from '../trace/index.ts';
import { sourceOf } from './save/edits.ts';

/** Unlike a hash, it says nothing of the content. No tool can set it. */
const changedAt = (file: string): number => statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? 0;

/** What a trace records of the files with its secrets. Programs may read env files themselves. */
export function secretFilesOf(
  stated: ReturnType<typeof sourcesOf>,
  readsFiles: boolean,
): TraceFooter['secretFiles'] {
  const sources = [...stated.values()];
  const others = readsFiles ? sourcesInEnvFiles() : [];
  const files = [
    ...others.filter(({ name }) => sources.every((one) => one.name !== name)),
    ...sources,
  ].flatMap(({ file, ...source }) =>
    file === undefined ? [] : [[sourceText(source), { file, changedAt: changedAt(file) }] as const],
  );
  return files.length === 0 ? undefined : Object.fromEntries(files);
}

/** The scenario file that a trace was made from. Older traces may record only its name. */
export function scenarioFileOf({ header, footer }: TraceEnds): string {
  const { text, file } = header.scenario;
  return testFileOf(Draft.of(text)) || (footer?.savedBy?.source?.path ?? file);
}

/** Looks for each value where the recorded run had it, and then among the variables. */
export function valuesOfTrace(trace: TraceEnds): ValueOf {
  const own = scenarioFileOf(trace);
  return (source) => {
    const file = trace.footer?.secretFiles?.[sourceText(source)]?.file;
    return valuesInFile(file ?? (isScenarioFile(own) ? own : ''))(source) ?? secretOf(source);
  };
}

/** The variables of its scenario and of its env files that may have another value now. */
export function unconfirmedSecrets({ header, footer }: TraceEnds): string[] {
  const written = footer?.savedBy?.source;
  const isConfirmed = (source: SecretSource): boolean => {
    const recorded = footer?.secretFiles?.[sourceText(source)];
    const file = recorded?.file ?? written?.path;
    if (file === undefined || valuesInFile(file)(source) === undefined) return false;
    if (changedAt(file) === recorded?.changedAt) return true;
    // A checkout on another machine has other times.
    return file === written?.path && sourceOf(file)?.hash === written.hash;
  };
  const ofFiles = Object.keys(footer?.secretFiles ?? {}).map((key) => `\${secret:${key}}`);
  const sources = referencesIn(header.scenario.text + ofFiles.join()).filter(
    (one) => !isConfirmed(one),
  );
  return [...new Set(sources.map(({ name }) => name))];
}

/** A replay can check a fix, unless only the test has one of its rules or secrets. */
export function checkerOf(subject: Subject): NonNullable<ArtifactPaths['checkedBy']> {
  const { test } = subject.scenario;
  const sources = [...sourcesOf(draftOf(subject)).values()];
  const needsTest = (test?.rules.length ?? 0) > 0 || sources.some(({ file }) => file === undefined);
  return needsTest ? { test: test?.file ?? 'the test' } : 'replay';
}
