/** Converts TypeScript and ES modules to CommonJS, file by file. */
import type { BuildOptions } from 'esbuild';
import { readFileSync } from 'node:fs';
import { basename, dirname, extname, resolve } from 'node:path';
import { isFile } from '../../../support/io/index.ts';
import { build, errorsOf, optionsIn, refusalOf, toRun, withInterop, type Text } from './build.ts';
import { recall, store } from './bundle-cache.ts';
import { withMetadata } from './decorators.ts';
import { listInputs } from './inputs.ts';

/** In Node these names are parameters, which a `var` shares. esbuild would rename the `var`. */
export const redeclaresParameter = (path: string): boolean =>
  /\bvar (?:exports|module|require)\b/.test(readText(path));

const readText = (path: string) => (isFile(path) ? readFileSync(path, 'utf8') : '');

/** Files with a top-level await cannot be converted, and are missing from the result. */
export function convert(paths: readonly string[], root: string): Map<string, Text> {
  const texts = convertWith({}, paths, root);
  // Keeping names slows every evaluation down, so only files that need it pay for it.
  const renamed = [...texts].filter(hasRenamedClass).map(([path]) => path);
  return new Map([...texts, ...convertWith({ keepNames: true }, renamed, root)]);
}

/** Converts a file that is loaded at run time. With a cached text, esbuild need not start. */
export function convertCached(path: string, root: string): Text | undefined {
  const name = `text ${path} ${root}`;
  const known = recall(name) as Text | undefined;
  if (known !== undefined) return known;
  const began = Date.now();
  const value = convert([path], root).get(path);
  // A conversion resolves no imports, so the contents of folders do not matter.
  const files = [path, ...listInputs([path], root).filter((input) => extname(input) !== '')];
  if (value !== undefined) store(name, { value, files }, () => began);
  return value;
}

const CLASS = /\bclass (_?[A-Z][\w$]*)|\b(_?[A-Z][\w$]*) = (?=class\b)|\bfunction ([A-Z][\w$]*)/g;

/** esbuild may call a class `User2` or `_User`, and ORMs name their tables after classes. */
function hasRenamedClass([path, { code }]: readonly [string, Text]): boolean {
  const names = [...code.matchAll(CLASS)].map((match) => match.slice(1).join(''));
  const suspects = names.filter((name) => /^_|\d$/.test(name));
  if (suspects.length === 0) return false;
  const written = new Set(readFileSync(path, 'utf8').match(/[\w$]+/g));
  return suspects.some((name) => !written.has(name));
}

function convertWith(options: BuildOptions, paths: readonly string[], root: string) {
  const texts = new Map<string, Text>();
  const plain: string[] = [];
  for (const path of paths) {
    const contents = /\.[cm]?tsx?$/.test(path)
      ? withMetadata(path, readFileSync(path, 'utf8'))
      : null;
    if (contents === null) plain.push(path);
    else {
      const stdin = { contents, sourcefile: basename(path), resolveDir: dirname(path) };
      fill(texts, [path], root, () => ({ ...options, stdin, entryNames: '0' }));
    }
  }
  fill(texts, plain, root, (some) => ({
    ...options,
    entryPoints: some.map((path, i) => ({ in: path, out: String(i) })),
  }));
  return texts;
}

/** `inputs` must name each output file after the index of its input. */
function fill(
  texts: Map<string, Text>,
  paths: readonly string[],
  root: string,
  inputs: (paths: readonly string[]) => BuildOptions,
): void {
  if (paths.length === 0) return;
  try {
    const { outputFiles } = build({
      ...inputs(paths),
      ...optionsIn(root),
      ...toRun,
      format: 'cjs',
      // Without this option, esbuild does not hoist imports above other statements.
      treeShaking: true,
      define: { 'import.meta': '__loader.meta' },
    });
    const outputs = new Map(outputFiles.map(({ path, text }) => [basename(path), text]));
    for (const [i, path] of paths.entries()) {
      // A #! line is valid only at the start of a script, and this text becomes a function.
      const code = withInterop(outputs.get(`${i}.js`) ?? '').replace(/^#!/, '//');
      texts.set(path, { code, map: outputs.get(`${i}.js.map`) ?? '' });
    }
  } catch (error) {
    const errors = errorsOf(error);
    const waiting = errors.filter(({ text }) => text.startsWith('Top-level await'));
    const left = new Set(waiting.map(({ location }) => resolve(root, location?.file ?? '')));
    const rest = paths.filter((path) => !left.has(path));
    if (rest.length === paths.length) throw refusalOf(errors, root);
    fill(texts, rest, root, inputs);
  }
}
