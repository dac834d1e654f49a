/** Learns the secrets of the files that programs read. */
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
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
/** No variable can have this name, so no saved failure refers to it. */
const IN_FILE = 'file: secret';
/** A larger file holds data, not settings. */
const MOST_BYTES = 65_536;

/** The text that each file had when it was last read. */
const texts = new Map<string, string>();

const holders = new Set<string>();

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
  return holders.has(resolve(path));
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
    if (secrets.length > 0) holders.add(path);
    rememberSecrets(secrets);
  } catch {
    // The program cannot read it either.
  }
}
