/** A stored scenario has references in place of its secrets. A run resolves them. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, isAbsolute, join } from 'node:path';
import { isMapping } from '../../engine/index.ts';
import { Draft, isFilePath, isCommand, programsIn, type Edit } from '../../scenario/index.ts';
import { cachedSecrets, cacheSecrets, isFile, isSecretName } from '../../support/io/index.ts';
import { learnSecretsIn, maskedValue, maskSecrets, partsOf } from '../../support/io/index.ts';
import { passwordsIn, referencesIn, referrerOf } from '../../support/io/index.ts';
import { rememberSecretsInTest, requireSecrets, resolveSecrets } from '../../support/io/index.ts';
import { credentials, secretOf, secretsAmong, sourceText } from '../../support/io/index.ts';
import type { SecretSource } from '../../support/io/index.ts';
import { commandFilesIn } from './compose.ts';

type Path = readonly string[];

/** These keys may have text of the user's. The others have names, paths and Schism's own words. */
export const WITH_TEXT = /^(?:faults|schedule|calls|workload(?!\.adapter$)|options|initial)\b/;
/** These are given to a program, at whatever depth they are. */
const OF_PROGRAM = /\.(?:env|vary|args|files|start|options(?!\.(?:bin|schema|engine)$))(?:\.|$)/;

/** The values that may have a secret. A list counts as one value. */
function textsIn(data: unknown, path: Path = []): { path: Path; value: unknown }[] {
  if (isMapping(data))
    return Object.entries(data).flatMap(([key, one]) => textsIn(one, [...path, key]));
  const key = path.join('.');
  const isRun = typeof data === 'string' && /(?:^setup|\.run)$/.test(key);
  const isLine = isRun && (isCommand(data) || !isFilePath(data)) && data.includes(' ');
  const isDigits = typeof data === 'number' && path.at(-2) === 'env';
  const hasText = WITH_TEXT.test(key) || OF_PROGRAM.test(key) || isLine;
  return hasText ? [{ path, value: isDigits ? String(data) : data }] : [];
}

export function replacedInDraft(draft: Draft, replace: (text: string) => string): Draft {
  const edits = textsIn(draft.data).flatMap(({ path, value: old }): Edit[] => {
    const value = maskedValue(old, replace);
    return Object.is(value, old) ? [] : [{ path, value }];
  });
  return draft.with(edits);
}

/** Each string of those values, with the name of its variable if it is one. */
function stringsIn(draft: Draft): { name: string | undefined; text: string }[] {
  return textsIn(draft.data).flatMap(({ path, value }) => {
    const name = path.at(-2) === 'env' ? path.at(-1) : undefined;
    const strings: string[] = [];
    maskedValue(value, (text) => (strings.push(text), text));
    return strings.map((text) => ({ name, text }));
  });
}

/** A key in Base64 may begin with a slash too, but not with the name of a folder. */
function isHostPath(value: string): boolean {
  const [top = ''] = value.split(/(?<=.)[\\/]/);
  return isAbsolute(value) && existsSync(top);
}

/** A test may pass on a secret of its environment under any name, or as part of a text. */
export function learnPassedOn(scenario: string): void {
  for (const [name, value = ''] of Object.entries(process.env)) {
    if (!scenario.includes(value.slice(0, 4)) || !isSecretName(name) || isHostPath(value)) continue;
    const hasIt = ({ text }: { text: string }): boolean =>
      value.length < 8 ? text === value : text.includes(value);
    if (stringsIn(Draft.of(scenario)).some(hasIt))
      rememberSecretsInTest(secretsAmong([[name, value]]));
  }
}

/** The secrets that a scenario states, each with a source of its own. */
function statedSecrets(draft: Draft): Map<string, SecretSource> {
  const [texts, known] = [stringsIn(draft), credentials()];
  const sources = new Map<string, SecretSource>();
  const all = [...new Set([...known, ...texts.flatMap(({ text }) => passwordsIn(text))])];
  const whole = texts.map(({ text }) => text).join('\n');
  // Their numbers follow the scenario, because another command may learn them in another order.
  const placed = all
    .filter((secret) => !hasReferences(secret))
    .map((secret) => {
      const refer = referrerOf([[secret, { name: '\0', part: '' }]]);
      return { secret, at: refer(whole).indexOf('${secret:\0') };
    });
  for (const { secret, at } of placed.toSorted((a, b) => a.at - b.at)) {
    if (at < 0) continue;
    const taken = [...sources.values(), ...texts.flatMap(({ text }) => referencesIn(text))];
    const isFree = (one: SecretSource): boolean =>
      /^[a-z_][\w.-]*$/i.test(one.name) && !taken.map(sourceText).includes(sourceText(one));
    const variables = [
      // The test may have passed it on under another name.
      ...Object.entries(process.env).filter(([name]) => isSecretName(name)),
      ...texts.flatMap(({ name, text }) => (name === undefined ? [] : [[name, text] as const])),
    ];
    const candidates = [
      ...variables.flatMap(([name, value = '']) =>
        [...partsOf(value)].filter(([, text]) => text === secret).map(([part]) => ({ name, part })),
      ),
      ...Array.from({ length: taken.length + 1 }, (_, i) => ({
        name: `SECRET_${i + 1}`,
        part: '',
      })),
    ];
    sources.set(secret, candidates.find(isFree) as SecretSource);
  }
  return sources;
}

/** The second key still fits after the scenario was moved, or its faults were edited. */
function cacheKeysOf({ data, text }: Draft): unknown[] {
  const referring = textsIn(data).filter(({ value }) => hasReferences(JSON.stringify(value)));
  const { name, test } = Object(data) as Record<string, unknown>;
  return [text, [process.cwd(), name, test, referring]];
}

const hasReferences = (text = ''): boolean => text.includes('${secret:');

/** The text that a file may hold. The scenario must have been opened in this process. */
export function withoutSecrets(text: string): string {
  if (programsIn(text) === null && credentials().length === 0) return text;
  const draft = Draft.of(text);
  const sources = statedSecrets(draft);
  if (sources.size === 0) return text;
  const { text: referring } = replacedInDraft(draft, referrerOf(sources));
  const isInComment = (secret: string): boolean => referring.includes(secret);
  const hidden = referring.replaceAll(/^ *#.*/gm, (comment) =>
    maskSecrets(comment, [...sources.keys()].filter(isInComment)),
  );
  const stated = [...sources].filter(
    ([secret, { name, part }]) => partsOf(process.env[name] ?? '').get(part) !== secret,
  );
  const secrets = new Map(stated.map(([secret, source]) => [sourceText(source), secret]));
  for (const key of cacheKeysOf(Draft.of(hidden))) {
    if (secrets.size > 0 || isOutdated(key, sources)) cacheSecrets(key, secrets);
  }
  return hidden;
}

/** The cache comes before the environment, so it must not keep an earlier value of a secret. */
function isOutdated(key: unknown, sources: ReadonlyMap<string, SecretSource>): boolean {
  const cached = cachedSecrets(key);
  return [...sources].some(([secret, one]) => (cached?.get(sourceText(one)) ?? secret) !== secret);
}

/** Like `withSecrets`, once the env files have been read. */
export function withKnownSecrets(text: string, stated = new Map<string, string>()): string {
  if (!hasReferences(text)) return text;
  const draft = Draft.of(text);
  const cached = cacheKeysOf(draft).map(cachedSecrets).find(Boolean);
  const valueOf = (source: SecretSource): string | undefined =>
    cached?.get(sourceText(source)) ?? stated.get(sourceText(source)) ?? secretOf(source);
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
export async function withSecrets(text: string, file: string, source = ''): Promise<string> {
  if (!hasReferences(text)) return text;
  await learnSecretsOf(text, file);
  const written = isFile(source) ? readFileSync(source, 'utf8') : '';
  if (programsIn(written) === null) return withKnownSecrets(text);
  await learnSecretsOf(written, source);
  const stated = [...statedSecrets(Draft.of(written))];
  return withKnownSecrets(text, new Map(stated.map(([secret, one]) => [sourceText(one), secret])));
}

/** Reads the scenario and its env files as opening it would, but runs no code. */
export async function learnSecretsOf(text: string, file: string): Promise<void> {
  const programs = programsIn(text)?.programs;
  if (programs === undefined && !text.includes('compose')) return;
  const { rememberSecretsOf } = await import('../../programs/cluster/index.ts');
  learnSecretsIn(join(dirname(file), '.env'));
  await commandFilesIn(text, file);
  await rememberSecretsOf(programs ?? {}, dirname(file));
}
