/** Learns the secrets of env files. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { rememberSecretFile, rememberSecrets, secretsAmong } from './secrets.ts';

/** `.env`, `.env.local` and `prod.env`, but no example, whose values are public. */
const ENV_FILE = /(?:[\\/]\.env(?:[.-][\w.-]+)?|[^\\/]\.env)(?<!example|sample|template|dist)$/;

/** The text that each file had when it was last read. */
const texts = new Map<string, string>();

/** The format of dotenv and Node, which substitute nothing. */
export function parseDotenv(text: string): Record<string, string> {
  // Node 20 takes a line of spaces, or an indented comment, for a part of the next name.
  return parseEnv(text.replaceAll(/^[ \t]+(?=#|$)/gm, '')) as Record<string, string>;
}

/** Call it for each file of the host that a program reads. It ignores all but env files. */
export function learnEnvFile(given: string): void {
  if (!given.includes('.env')) return;
  const path = resolve(given);
  if (!ENV_FILE.test(path)) return;
  try {
    const text = readFileSync(path, 'utf8');
    if (texts.get(path) === text) return;
    texts.set(path, text);
    rememberSecretFile(path);
    rememberSecrets(secretsAmong(Object.entries(parseDotenv(text.replace(/^\uFEFF/, '')))));
  } catch {
    // The program cannot read it either.
  }
}
