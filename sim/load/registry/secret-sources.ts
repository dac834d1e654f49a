/**
 * Says where each secret of a scenario comes from, so that a saved run looks for it there. No
 * digest of a value is stored, because anyone could test guesses against it.
 */
import { readFileSync } from 'node:fs';
import { Draft } from '../../scenario/index.ts';
import { credentials, isFile, isSecretName, knownSecrets } from '../../support/io/index.ts';
import { leadsOutside, parseDotenv, partsOf, relativePath } from '../../support/io/index.ts';
import { referrerOf, secretOf, sourceText, type SecretSource } from '../../support/io/index.ts';
import { knownSettings, secretVariables, settingNamed } from '../../support/io/index.ts';
import { statedSecrets } from './stated-secrets.ts';

/** Begins the name of a value that a test has stated itself, unlike a variable of any shell. */
const STATED = 'SCHISM_';

/** `file` is the project's file that has the value. Without one, a test or the shell has it. */
type Source = SecretSource & { readonly file?: string };

export type ValueOf = (source: SecretSource) => string | undefined;

const asStated = ({ name, part }: SecretSource): SecretSource => ({ name: STATED + name, part });

/** Traces are shared, so they make Schism read no env file outside the project. */
const isOfProject = (path: string): boolean =>
  !leadsOutside(relativePath('.', path)) && isFile(path);

export const isScenarioFile = (path: string): boolean => /\.ya?ml$/i.test(path) && isFile(path);

export function testFileOf(draft: Draft): string {
  const file = draft.at('test', 'file');
  return typeof file === 'string' ? file : '';
}

function statedIn(file: string): Map<string, SecretSource> {
  return isScenarioFile(file) ? statedSecrets(Draft.of(readFileSync(file, 'utf8'))) : new Map();
}

const variablesIn = (file: string): Record<string, string> =>
  isOfProject(file) ? parseDotenv(readFileSync(file, 'utf8')) : {};

/** The variables of the env files that this process has read, and the secrets of its settings. */
function variablesOfFiles(): { name: string; value: string; file: string }[] {
  const variables = knownSecrets().files.flatMap((path) =>
    Object.entries(variablesIn(path)).map(([name, value]) => ({
      name,
      value,
      file: relativePath('.', path),
    })),
  );
  return [...variables, ...knownSettings()];
}

/** The variables and settings that hold a credential, which the nodes may have read themselves. */
export function sourcesInFiles(): Source[] {
  const known = new Set(credentials());
  return variablesOfFiles()
    .filter(({ value }) => [...partsOf(value).values()].some((part) => known.has(part)))
    .map(({ name, file }) => ({ name, part: '', file }));
}

/** The variable of an env file or of the shell that a test has passed on, under any name. */
function variableWith(secret: string, own: SecretSource): Source | undefined {
  const ofShell = Object.entries(process.env)
    .filter(([name]) => isSecretName(name) || name === own.name || name.startsWith(STATED))
    .map(([name, value = '']) => ({ name, value }));
  return [...variablesOfFiles(), ...ofShell]
    .flatMap(({ value, ...rest }) =>
      [...partsOf(value)]
        .filter(([, text]) => text === secret)
        .map(([part]) => ({ ...rest, part })),
    )
    .at(0);
}

/** Also has those that only the scenario's file still states, because a shrink has removed them. */
export function sourcesOf(draft: Draft): Map<string, Source> {
  const file = testFileOf(draft);
  const sources = new Map<string, Source>();
  for (const [secret, one] of statedIn(file)) sources.set(secret, { ...asStated(one), file });
  const isFree = (one?: SecretSource): boolean =>
    one !== undefined && ![...sources.values()].map(sourceText).includes(sourceText(one));
  for (const [secret, own] of statedSecrets(draft)) {
    if (sources.has(secret)) continue;
    const numbered = Array.from({ length: sources.size + 1 }, (_, i) =>
      numberedSource('SECRET', i),
    );
    const candidates = [variableWith(secret, own), asStated(own), ...numbered];
    sources.set(secret, candidates.find(isFree) as Source);
  }
  return sources;
}

const numberedSource = (name: string, index: number): SecretSource =>
  asStated({ name: `${name}_${index + 1}`, part: '' });

/** For a text that runs again, where a mask would be a wrong value. */
export function referrerOfAll(
  sources: ReadonlyMap<string, SecretSource>,
): (text: string) => string {
  const others = credentials().filter((secret) => !sources.has(secret));
  const sourceOf = (secret: string, index: number): SecretSource => {
    const other = numberedSource('OTHER', index);
    return variableWith(secret, secretVariables.sources.get(secret) ?? other) ?? other;
  };
  return referrerOf([...sources, ...others.map((one, i) => [one, sourceOf(one, i)] as const)]);
}

/** For a regression file, which always runs with its test. */
export const referrerToTest = (test: Draft): ((text: string) => string) =>
  referrerOf([
    ...[...statedSecrets(test)].map(([secret, one]) => [secret, asStated(one)] as const),
    ...knownSettings().map(({ name, value }) => [value, { name, part: '' }] as const),
  ]);

/** Files of 0.15.0 have no prefix. */
function valuesAmong(stated: ReadonlyMap<string, SecretSource>): ValueOf {
  return (source) =>
    [...stated].find(([, one]) =>
      [one, asStated(one)].map(sourceText).includes(sourceText(source)),
    )?.[0];
}

export function valuesOfTest(test: Draft): ValueOf {
  const stated = valuesAmong(statedSecrets(test));
  return (source) => stated(source) ?? secretOf(source);
}

/** The values that a scenario file, an env file or a file of settings has today. */
export function valuesInFile(file: string): ValueOf {
  return (source) => {
    const { name, part } = source;
    const setting = settingNamed(name);
    if (setting === undefined && isScenarioFile(file)) return valuesAmong(statedIn(file))(source);
    const value = setting ?? new Map(Object.entries(variablesIn(file))).get(name);
    return partsOf(value ?? '').get(part) || undefined;
  };
}
