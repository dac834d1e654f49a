/**
 * Writes the `client` function of a test to a module. Scenarios and traces name files and never
 * contain code, so that opening someone else's trace runs only files of the project.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { threadId } from 'node:worker_threads';
import { credentials, isAlive, isPassword, patternOf } from '../../../support/io/index.ts';
import { withFolderLock } from '../../../support/io/index.ts';
import { foldersOf, asExpression } from '../../node/index.ts';

const NODE_GLOBALS = new Set(
  `AbortController AbortSignal Blob Buffer CustomEvent DOMException Event EventSource EventTarget
  File FormData Headers MessageChannel ReadableStream Request Response TextDecoder
  TextDecoderStream TextEncoder TextEncoderStream TransformStream URL URLSearchParams WebSocket
  WritableStream arguments atob btoa clearImmediate clearInterval clearTimeout crypto fetch global
  globalThis performance process queueMicrotask require setImmediate setInterval setTimeout
  structuredClone`.split(/\s+/),
);

const AS_ASYNC = `(make) => async function (...given) {
  const steps = make.apply(this, given);
  let step = steps.next();
  while (!step.done) {
    const [how, value] = await Promise.resolve(step.value).then(
      (result) => ['next', result],
      (error) => ['throw', error],
    );
    step = steps[how](value);
  }
  return step.value;
}`;
const AWAITER = `(self, given, _, make) => (${AS_ASYNC})(make).apply(self, given ?? [])`;
const AS_MODULE = '(all) => (all.__esModule ? all : { ...all, default: all })';
const COUNTERS = '({ s: {}, f: {}, b: new Proxy({}, { get: () => [] }) })';

/** Replacements for the helpers that compilers and coverage tools insert into a function. */
const HELPERS: readonly (readonly [RegExp, string])[] = [
  [/^__name$/, '(value) => value'],
  [/^cov_\w+$/, `() => ${COUNTERS}`],
  [/^__awaiter$/, AWAITER],
  [/^tslib_\d+$/, `{ __awaiter: ${AWAITER}, __importStar: ${AS_MODULE} }`],
  [/^_async_?to_?generator\d*$/i, AS_ASYNC],
  [/^__async$/, `(self, given, make) => (${AS_ASYNC})(make).apply(self, given ?? [])`],
  [/^(?:__importStar|_interop_?require_?wildcard\d*)$/i, AS_MODULE],
];

const USE_A_FILE = "move the function to a file: client: './client.ts'";

/** Returns the path of the module, or a list of problems with the function. */
export async function clientFile(source: string, folder: string): Promise<string | string[]> {
  const text = source.replaceAll(/\b__vite_ssr_dynamic_import__\(/g, 'import(');
  const parsed = await asExpression(text);
  if (parsed === null || /^[^{]*\{\s*return _\w+\.apply\(this, arguments\);?\s*\}$/.test(text)) {
    return [`its source cannot be read, because it is bound or wrapped: ${USE_A_FILE}`];
  }
  const problems: string[] = [];
  const lines = ["'use strict';"];
  for (const name of parsed.free.filter((one) => !NODE_GLOBALS.has(one))) {
    const helper = HELPERS.find(([pattern]) => pattern.test(name));
    if (helper === undefined) problems.push(whyUnknown(name, text));
    else lines.push(`const ${name} = ${helper[1]};`);
  }
  if (/(?:\bimport|\brequire)\(\s*['"`]\./.test(text)) {
    problems.push(`it imports a file by a relative path: ${USE_A_FILE}`);
  }
  if (problems.length > 0) return problems;
  const code = [...lines, `module.exports = ${parsed.expression};\n`].join('\n');
  const name = `client-${createHash('sha256').update(code).digest('hex').slice(0, 16)}.cjs`;
  const path = join(foldersOf(join(folder, name))[0], 'node_modules/.cache/schism', name);
  try {
    withFolderLock(dirname(path), () => {
      if (!existsSync(path)) writeAtomically(path, code);
      writeFileSync(markOf(path), '');
      inUse.set(path, code);
    });
  } catch {
    // A read-only folder may have the module already.
  }
  return existsSync(path) ? path : [`it cannot be written to ${dirname(path)}: ${USE_A_FILE}`];
}

/** The modules that this thread has marked, with their code. */
const inUse = new Map<string, string>();
let runningTests = 0;

/** Test files in other processes may have the same function. A mark keeps its module for them. */
const markOf = (path: string): string =>
  join(dirname(path), `.${basename(path)}-${process.pid}-${threadId}`);

/** Runs a test, and then removes the modules that hold a secret. The cache outlives the test. */
export async function withClientFiles<Result>(test: () => Promise<Result>): Promise<Result> {
  runningTests++;
  try {
    return await test();
  } finally {
    if (--runningTests === 0) for (const [path, code] of inUse) release(path, code);
  }
}

function release(path: string, code: string): void {
  inUse.delete(path);
  rmSync(markOf(path), { force: true });
  const isInCode = (one: string): boolean =>
    isPassword(one) && new RegExp(patternOf(one)).test(code);
  if (!credentials().some(isInCode)) return;
  const folder = dirname(path);
  const start = `.${basename(path)}-`;
  withFolderLock(folder, () => {
    const marks = readdirSync(folder).filter((name) => name.startsWith(start));
    if (marks.some((name) => isAlive(Number.parseInt(name.slice(start.length), 10)))) return;
    for (const name of [basename(path), ...marks]) rmSync(join(folder, name), { force: true });
  });
}

/** A killed process must leave no half of a module. */
function writeAtomically(path: string, code: string): void {
  const unfinished = `${path}.${randomUUID()}`;
  writeFileSync(unfinished, code);
  renameSync(unfinished, path);
}

function whyUnknown(name: string, source: string): string {
  // Test runners turn an import into a field of a variable that the user never wrote.
  const isImport = /^(?:__vi(?:te_ssr)?_import_\d+__|import_\w+|_\w+|\w+_\d+)$/.test(name);
  const field = isImport ? new RegExp(`\\b${name}\\.(\\w+)`).exec(source)?.[1] : undefined;
  const written = field === 'default' ? 'a default import' : (field ?? name);
  const remedy =
    written === 'expect'
      ? 'throw an error instead, or record values with note() and check them in finally'
      : `define or import it inside the function, or ${USE_A_FILE}`;
  return `it uses ${written} of the test, but runs on another machine and cannot see it; ${remedy}`;
}
