/** Options and error handling that all calls of esbuild share. */
import { buildSync, stop, type BuildFailure, type BuildOptions, type Message } from 'esbuild';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { BundleError } from '../../machine/index.ts';

/** A file compiled to CommonJS, with its source map. */
export interface Text {
  readonly code: string;
  readonly map?: string;
}

/**
 * The target of `schism` imports. Programs in a checkout have no installed package of that name.
 */
export const observePath = fileURLToPath(
  new URL(`../observe.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url),
);

let isBuilding = false;

/** `buildSync` for calls during a tick, which the tick's time limit may interrupt. */
export const build: typeof buildSync = (options) => {
  isBuilding = true;
  try {
    return buildSync(options);
  } finally {
    isBuilding = false;
  }
};

/**
 * Returns whether a build was interrupted. If so, it resets esbuild, which would otherwise return
 * the stale result to the next call.
 */
export function abandonBuild(): boolean {
  if (!isBuilding) return false;
  isBuilding = false;
  void stop();
  return true;
}

export const optionsIn = (root: string) =>
  ({
    absWorkingDir: root,
    outdir: root,
    allowOverwrite: true,
    write: false,
    platform: 'node',
    target: 'node26',
    logLevel: 'silent',
    // Resolve a package's files as Node does, ignoring the variants for bundlers.
    conditions: ['node', 'module-sync'],
    ignoreAnnotations: true,
  }) satisfies BuildOptions;

/** Options for code that will run. The first line is reserved for the wrapper function. */
export const toRun = {
  sourcemap: 'external',
  // The results of V8's `**` differ between hosts.
  supported: { 'dynamic-import': false, 'exponent-operator': false },
  banner: { js: '//' },
} as const satisfies BuildOptions;

/**
 * Corrects three conversions of esbuild. It treats every result of `require` as CommonJS, although
 * an ES module has its own default export. It turns `import()` into `require`, which may resolve
 * to another file of the package. And it turns `**` into `Math.pow`, which refuses a BigInt.
 *
 * Its imports also read the descriptor of each export. For `caller` and `arguments` of an exported
 * function, V8 then searches the whole stack, at each start of a process.
 */
export const withInterop = (code: string): string =>
  code
    .replaceAll('.then(() => __toESM(require(', '.then(() => __toESM(__loader.import(')
    .replace(/^(var __pow\d* = )Math\.pow;$/m, '$1__loader.power;')
    .replace(
      /!\((desc\d*) = __getOwnPropDesc\d*\((from\d*), (key\d*)\)\) \|\| \1\.enumerable/,
      '{}.propertyIsEnumerable.call($2, $3) || !{}.hasOwnProperty.call($2, $3)',
    )
    .replace(
      /^var __toESM = /m,
      '$&(one, asNode) => __loader.isModern(one) ? one : __fromCommonJS(one, asNode), ' +
        '__fromCommonJS = ',
    );

/** TypeORM and others hide `import()` from compilers, in a string for `Function` or `eval`. */
export const withHiddenImports = (code: string): string =>
  code
    .replaceAll(/(?<![\w$.])Function(?=\(\s*['"`][^;]{0,120}?\bimport\()/g, '__loader.Function')
    .replaceAll(/(?<![\w$.])(eval\(\s*['"`])import\(/g, '$1__loader.importLater(');

export function errorsOf(error: unknown): readonly Message[] {
  const { errors } = error as Partial<BuildFailure>;
  if (errors === undefined) throw error;
  return errors;
}

/** Turns esbuild's messages into one error, with files and lines. */
export function refusalOf(errors: readonly Message[], root: string): BundleError {
  const lines = errors.map(({ text, location }) =>
    location === null
      ? text
      : `${resolve(root, location.file)}:${location.line}:${location.column + 1}: ${text}`,
  );
  return new BundleError(lines.join('\n'));
}
