/** A stored scenario has references in place of its secrets. A run resolves them. */
import { readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Draft, programsIn } from '../../scenario/index.ts';
import { credentials, learnSecretsIn, maskSecrets, referencesIn } from '../../support/io/index.ts';
import { referrerOf, rememberSecretsInTest, requireSecrets } from '../../support/io/index.ts';
import { resolveSecrets, secretOf, type SecretSource } from '../../support/io/index.ts';
import { commandFilesIn } from './compose.ts';
import {
  isScenarioFile,
  sourcesOf,
  testFileOf,
  valuesInFile,
  type ValueOf,
} from './secret-sources.ts';
import {
  hasReferences,
  learnPassedOn,
  learnStated,
  replacedInDraft,
  textsIn,
} from './stated-secrets.ts';

/** A quick test: false if the scenario, which this process has opened, states no secret. */
export const mayStateSecrets = (text: string): boolean =>
  credentials().length > 0 || text.includes('://');

/** The text that a file may hold. The scenario must have been opened in this process. */
export function withoutSecrets(text: string): string {
  if (!mayStateSecrets(text)) return text;
  const draft = Draft.of(text);
  const sources = sourcesOf(draft);
  if (sources.size === 0) return text;
  const { text: referring } = replacedInDraft(draft, referrerOf(sources));
  const isInComment = (secret: string): boolean => referring.includes(secret);
  return referring.replaceAll(/^ *#.*/gm, (comment) =>
    maskSecrets(comment, [...sources.keys()].filter(isInComment)),
  );
}

/** The values of a saved scenario: those that its test's file states, or else variables. */
export function valuesFor(draft: Draft): ValueOf {
  const file = testFileOf(draft);
  const stated = valuesInFile(isScenarioFile(file) ? file : '');
  return (source) => stated(source) ?? secretOf(source);
}

/** Like `withSecrets`, once the files have been read. */
export function withKnownSecrets(text: string, given?: ValueOf): string {
  if (!hasReferences(text)) return text;
  const draft = Draft.of(text);
  const valueOf = given ?? valuesFor(draft);
  const sources = referencesIn(JSON.stringify(textsIn(draft.data)));
  requireSecrets(sources, valueOf);
  // A short password of a URL is masked only there.
  const isMasked = (one: SecretSource): boolean =>
    one.part === '' || (valueOf(one) ?? '').length >= 8;
  rememberSecretsInTest(sources.filter(isMasked).flatMap((one) => valueOf(one) ?? []));
  return replacedInDraft(draft, (one) => resolveSecrets(one, valueOf)).text;
}

/**
 * The text that runs. `source` is the scenario file that it was made from, if that is known. Runs
 * no code, and throws a `UsageError` that names the variables that are lacking.
 */
export async function withSecrets(
  text: string,
  file: string,
  source?: string,
  valueOf?: ValueOf,
): Promise<string> {
  if (!hasReferences(text)) return text;
  await learnSecretsOf(text, file);
  const path = source ?? testFileOf(Draft.of(text));
  if (isScenarioFile(path)) await learnSecretsOf(readFileSync(path, 'utf8'), path);
  return withKnownSecrets(text, valueOf);
}

/** Reads the scenario and its env files as opening it would, but runs no code. */
export async function learnSecretsOf(text: string, file: string): Promise<void> {
  learnPassedOn(text);
  learnStated(Draft.of(text), dirname(file));
  const programs = programsIn(text)?.programs;
  if (programs === undefined && !text.includes('compose')) return;
  const { rememberSecretsOf } = await import('../../programs/cluster/index.ts');
  learnSecretsIn(join(dirname(file), '.env'));
  await commandFilesIn(text, file);
  await rememberSecretsOf(programs ?? {}, dirname(file));
}
