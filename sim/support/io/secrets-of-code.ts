/** Learns the secrets that a class or a module may read. It runs in no file system of ours. */
import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { isFile } from './files.ts';
import { learnSecretsIn } from './secret-files.ts';
import { rememberSettings } from './secrets.ts';

const SCRIPT = /\.[cm]?[jt]sx?$/;
/** A false match costs only a look at the disk, so the code need not be parsed. */
const PATH = /(?<=["'`])[\w.@/-]*[./][\w.@/-]+(?=["'`])/g;
const VARIABLE = /\b[A-Z][A-Z\d_]+\b/g;
const ENDINGS = ['', '.js', '.ts', '.json', '/index.js', '/index.ts'];

const seen = new Set<string>();

function fileAt(path: string): string | undefined {
  return [...ENDINGS.map((ending) => path + ending), path.replace(/js$/, 'ts')].find(isFile);
}

/** Follows the files and variables that a module names, and those that its own modules name. */
export function learnSecretsOfCode(given: string): void {
  const path = resolve(given);
  if (seen.has(path) || !SCRIPT.test(path) || path.includes('node_modules') || !isFile(path))
    return;
  seen.add(path);
  const code = readFileSync(path, 'utf8');
  const variables = code.includes('process.env') ? (code.match(VARIABLE) ?? []) : [];
  rememberSettings(
    variables.map((name) => [name, process.env[name]]),
    [],
  );
  for (const name of new Set(code.match(PATH))) {
    const beside = resolve(dirname(path), name);
    const file = (name.startsWith('.') ? fileAt(beside) : undefined) ?? beside;
    if (SCRIPT.test(file)) learnSecretsOfCode(file);
    else for (const one of [file, name].filter(isFile)) learnSecretsIn(one);
  }
}
