/** Whether a trace gets the secrets that it was recorded with. */
import { statSync } from 'node:fs';
import {
  catalogue,
  isScenarioFile,
  sourcesInFiles,
  sourcesOf,
  testFileOf,
  valuesInFile,
} from '../load/registry/index.ts';
import type { ValueOf } from '../load/registry/index.ts';
import { draftOf, type Subject } from '../load/run/index.ts';
import type { ArtifactPaths } from '../report/index.ts';
import { Draft, moduleNamedIn, PROGRAMS, stateMachineIn } from '../scenario/index.ts';
import { referencesIn, secretOf, sourceText, type SecretSource } from '../support/io/index.ts';
import { settingNamed } from '../support/io/index.ts';
import type { TraceEnds, TraceFooter, TraceHeader } from '../trace/index.ts';
import { sourceOf } from './save/edits.ts';

/** Unlike a hash, it says nothing of the content. No tool can set it. */
const changedAt = (file: string): number => statSync(file, { throwIfNoEntry: false })?.ctimeMs ?? 0;

/** A built-in protocol has only the secrets of its scenario. */
export function runsOwnCode({ protocol, scenario: { text } }: TraceHeader): boolean {
  const module = moduleNamedIn(text) ?? stateMachineIn(text);
  return protocol === PROGRAMS || module !== null || !catalogue.protocols.has(protocol);
}

/** What a trace records of the files with its secrets. The user's code may read files itself. */
export function secretFilesOf(
  stated: ReturnType<typeof sourcesOf>,
  readsFiles: boolean,
): TraceFooter['secretFiles'] {
  const sources = [...stated.values()];
  const others = readsFiles ? sourcesInFiles() : [];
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
  // The numbers of a scenario's secrets count those that only a file of settings has revealed.
  for (const name of Object.keys(trace.footer?.secretFiles ?? {})) settingNamed(name);
  return (source) => {
    const file = trace.footer?.secretFiles?.[sourceText(source)]?.file;
    return valuesInFile(file ?? (isScenarioFile(own) ? own : ''))(source) ?? secretOf(source);
  };
}

/** The variables of its scenario and of its files that may have another value now. */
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

/** Like `checkerOf`, for a saved trace. */
export function needsItsTest(trace: TraceEnds): boolean {
  const rules = Draft.of(trace.header.scenario.text).at('test', 'rules');
  return (Array.isArray(rules) && rules.length > 0) || unconfirmedSecrets(trace).length > 0;
}

/** A replay can check a fix, unless only the test has its client, a rule or a secret. */
export function checkerOf(subject: Subject): NonNullable<ArtifactPaths['checkedBy']> {
  const { test, client } = subject.scenario;
  const sources = [...sourcesOf(draftOf(subject)).values()];
  // A client function with a secret is not copied out of the cache, and does not stay there.
  const lacksCode = (test?.rules.length ?? 0) > 0 || client?.includes('node_modules/.cache/');
  const needsTest = lacksCode === true || sources.some(({ file }) => file === undefined);
  return needsTest ? { test: test?.file ?? 'the test' } : 'replay';
}
