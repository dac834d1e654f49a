/** Learns the secrets of the files that programs read. */
import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { secretsInText } from './secrets-in-text.ts';
import { passwordsIn, rememberSecretFile, rememberSecrets, secretsAmong } from './secrets.ts';

/** `.env`, `.env.local` and `prod.env`, but no example, whose values are public. */
const ENV_FILE = /(?:[\\/]\.env(?:[.-][\w.-]+)?|[^\\/]\.env)(?<!example|sample|template|dist)$/;

/** A file of settings or keys has such a word in its name, or lies in a folder of that name. */
const SETTINGS_FILE =
  /(?:config|setting|secret|credential|token|password|key)(?:s?[\\/])?[^\\/]*$|\.(?:pem|envrc|npmrc)$/i;
const DATA_FILE =
  /(?:[\\/][^.\\/]+|\.(?:json|ya?ml|toml|ini|conf|cfg|properties|txt|pem|key|\w+rc))$/i;
const PUBLIC = /^\/(?:etc|usr(?!\/src))\/|node_modules|site-packages|package\.json$/;
/** A larger file holds data, not settings. */
const MOST_BYTES = 65_536;

/** The text that each file had when it was last read. */
const texts = new Map<string, string>();

/** The format of dotenv and Node, which substitute nothing. */
export function parseDotenv(text: string): Record<string, string> {
  // Node 20 takes a line of spaces, or an indented comment, for a part of the next name.
  return parseEnv(text.replaceAll(/^[ \t]+(?=#|$)/gm, '')) as Record<string, string>;
}

function settingsIn(text: string, path: string): [name: string, value: string][] {
  // No variable can have this name, so no saved failure refers to it.
  const values = [...secretsInText(text, path), ...passwordsIn(text)];
  return values.map((value) => ['in a file', value.replaceAll('\\n', '\n')]);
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
    rememberSecrets(secretsAmong(variables));
  } catch {
    // The program cannot read it either.
  }
}
