/** Finds the secrets in the text of a scenario. */
import { existsSync } from 'node:fs';
import { isAbsolute, resolve } from 'node:path';
import { isMapping } from '../../engine/index.ts';
import { Draft, isFilePath, isCommand, pathAt, type Edit } from '../../scenario/index.ts';
import { credentials, isPassword, isSecretOption, isSecretName } from '../../support/io/index.ts';
import { learnSecretsOfCode, maskedValue, partsOf, passwordsIn } from '../../support/io/index.ts';
import { referencesIn, referrerOf, rememberSecretsInTest } from '../../support/io/index.ts';
import { rememberSettings, secretsAmong, sourceText } from '../../support/io/index.ts';
import type { SecretSource } from '../../support/io/index.ts';

type Path = readonly string[];

/** These keys may have text of the user's. The others have names, paths and Schism's own words. */
export const WITH_TEXT = /^(?:faults|schedule|calls|workload(?!\.adapter$)|options|initial)\b/;
/** These are given to a program, at whatever depth they are. */
const OF_PROGRAM = /\.(?:env|vary|args|files|start|options(?!\.(?:bin|schema|engine)$))(?:\.|$)/;

/** The values that may have a secret. A list counts as one value. */
export function textsIn(data: unknown, path: Path = []): { path: Path; value: unknown }[] {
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

/** The fields at any depth of a value, with their names. */
function fieldsIn(value: unknown, name = ''): [name: string, value: string][] {
  // A lie holds what the run has computed, so no file could give its values back.
  if (name === 'lie') return [];
  if (typeof value === 'string') return [[name, value]];
  if (Array.isArray(value)) return value.flatMap((one) => fieldsIn(one, name));
  return isMapping(value) ? Object.entries(value).flatMap(([key, one]) => fieldsIn(one, key)) : [];
}

/** Learns the secrets of scripted requests, and of a class or a module with its options. */
export function learnStated(draft: Draft, folder: string, hasModule = false): void {
  const modules = ['protocol', 'state_machine'].flatMap((key) => pathAt(draft, key) ?? []);
  for (const name of modules) learnSecretsOfCode(resolve(folder, name));
  // The options of a built-in protocol have only Schism's own words.
  const keys = [
    'faults',
    'schedule',
    'calls',
    ...(hasModule || modules.length > 0 ? ['options'] : []),
  ];
  const fields = keys.flatMap((key) => fieldsIn(draft.at(key)));
  rememberSettings(
    fields.filter(([name, value]) => isSecretOption(name, value)),
    [],
  );
  rememberSecretsInTest(
    fields
      .flatMap(([, value]) => passwordsIn(value))
      .filter((one) => isPassword(one) && !hasReferences(one)),
  );
}

export const hasReferences = (text = ''): boolean => text.includes('${secret:');

/** The secrets that a scenario states, each with a source of its own. */
export function statedSecrets(draft: Draft): Map<string, SecretSource> {
  const texts = stringsIn(draft);
  const known = credentials();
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
    const variables = texts.flatMap(({ name, text }) =>
      name === undefined ? [] : [[name, text] as const],
    );
    const candidates = [
      ...variables.flatMap(([name, value]) =>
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
