/** Learns the secrets of the files that programs read. */
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { unescape } from 'node:querystring';
import { parseEnv } from 'node:util';
import { leadsOutside, relativePath } from './paths.ts';
import { secretsInText } from './secrets-in-text.ts';
import { isPassword, isSecretName, namesPassword, passwordsIn, tokensIn } from './secrets.ts';
import { rememberSecretFile, rememberSecrets, secretsAmong } from './secrets.ts';

/** `.env`, `.env.local` and `prod.env`, but no example, whose values are public. */
const ENV_FILE = /(?:[\\/]\.env(?:[.-][\w.-]+)?|[^\\/]\.env)(?<!example|sample|template|dist)$/;

/** A file of settings or keys has such a word in its name, or lies in a folder of that name. */
const SETTINGS_WORD = /config|setting|secret|credential|token|password|key/.source;
const SETTINGS_FILE = new RegExp(
  String.raw`(?:${SETTINGS_WORD})(?:s?[\\/])?[^\\/]*$|\.(?:pem|envrc|npmrc)$`,
  'i',
);
const DATA_FILE =
  /(?:[\\/][^.\\/]+|\.(?:json|ya?ml|toml|ini|conf|cfg|properties|txt|pem|key|\w+rc))$/i;
const PUBLIC = /^\/(?:etc|usr(?!\/src))\/|node_modules|site-packages|package\.json$/;
const VALUE = /"((?:[^"\\\n]|\\.)*)"|'([^'\n]*)'|([^\s"'{[][^\n,;#}]*)/.source;
/** The groups are a name, and its value with double, single or no quotes. */
const SETTING = new RegExp(String.raw`(?<![\w.-])([\w.-]+)["']?[ \t]*[=:][ \t]*(?:${VALUE})`, 'g');
/** A path, a URL, a template or a number. */
const NO_PASSWORD = /^[./]|:\/\/|^\$|\{\{|^\d+$/;
/** No variable can have this name. A saved failure refers to such a secret as a `Setting`. */
const IN_FILE = 'file: secret';
/** A larger file holds data, not settings. */
const MOST_BYTES = 65_536;

/** The text that each file had when it was last read. */
const texts = new Map<string, string>();

/** The secrets that each file had then. */
const held = new Map<string, readonly string[]>();

/** The format of dotenv and Node, which substitute nothing. */
export function parseDotenv(text: string): Record<string, string> {
  return parseEnv(text) as Record<string, string>;
}

/** The passwords and the random words under the names that would be secret in an env file. */
function namedSecretsIn(text: string): string[] {
  return [...text.matchAll(SETTING)].flatMap(([, name = '', ...forms]) => {
    if (!isSecretName(name)) return [];
    const value = forms.join('').trim();
    const isWhole = namesPassword(name) && isPassword(value) && !NO_PASSWORD.test(value);
    return isWhole ? [value] : tokensIn(value);
  });
}

function settingsIn(text: string, path: string): [name: string, value: string][] {
  // A short value is mostly the name of a column, unless the file has nothing else.
  const likely = secretsInText(text, path).filter((one) => one.length >= 8 || one === text.trim());
  const values = [...likely, ...passwordsIn(text)].filter(isPassword);
  return [...values, ...namedSecretsIn(text)].map((one) => [IN_FILE, one.replaceAll('\\n', '\n')]);
}

export function holdsSecrets(path: string): boolean {
  learnSecretsIn(path);
  return (held.get(resolve(path))?.length ?? 0) > 0;
}

/** A secret in a file of settings. Its name has the path and the key: `config:db.json:password`. */
interface Setting {
  readonly name: string;
  readonly value: string;
  readonly file: string;
}

function namedSettingsIn(path: string): Setting[] {
  const file = relativePath('.', path);
  const secrets = held.get(path) ?? [];
  if (secrets.length === 0 || ENV_FILE.test(path) || leadsOutside(file)) return [];
  const entries = [...(texts.get(path) ?? '').matchAll(SETTING)];
  const keyOf = (secret: string): string => {
    const [, key = ''] = entries.find((one) => one.slice(2).join('').includes(secret)) ?? [];
    // In a file without keys, the word before a colon may be a part of a secret.
    return isSecretName(key) && !secrets.some((one) => key.includes(one)) ? key : 'value';
  };
  const keys = secrets.map(keyOf);
  return secrets.map((value, i) => {
    const earlier = keys.slice(0, i).filter((key) => key === keys[i]).length;
    const key = earlier === 0 ? keys[i] : `${keys[i]}~${earlier + 1}`;
    return { name: [...file.split('/').map(encodeURIComponent), key].join(':'), value, file };
  });
}

/** Those of the project's files that this process has read. */
export const knownSettings = (): Setting[] => [...held.keys()].flatMap(namedSettingsIn);

/** Today's value. Traces are shared, so a name makes Schism read no file outside the project. */
export function settingNamed(name: string): string | undefined {
  const path = resolve(
    ...name
      .split(':')
      .slice(0, -1)
      .map((one) => unescape(one)),
  );
  if (!name.includes(':') || leadsOutside(relativePath('.', path))) return undefined;
  learnSecretsIn(path);
  return namedSettingsIn(path).find((one) => one.name === name)?.value;
}

/** Call it for each file of the host that a program reads. It ignores code and data. */
export function learnSecretsIn(given: string): void {
  const path = resolve(given);
  const isEnv = ENV_FILE.test(path);
  if (!isEnv && (PUBLIC.test(path) || !DATA_FILE.test(path) || !SETTINGS_FILE.test(path))) return;
  try {
    if (!isEnv && statSync(path).size > MOST_BYTES) return;
    const text = readFileSync(path, 'utf8');
    if (texts.get(path) === text) return;
    texts.set(path, text);
    if (isEnv) rememberSecretFile(path);
    const variables = isEnv
      ? Object.entries(parseDotenv(text.replace(/^\uFEFF/, '')))
      : settingsIn(text, path);
    const secrets = secretsAmong(variables);
    held.set(path, secrets);
    rememberSecrets(secrets);
  } catch {
    // The program cannot read it either.
    for (const known of [texts, held]) known.delete(path);
  }
}
