/** What all calls of esbuild have in common. */
import { buildSync, stop, type BuildFailure, type BuildOptions, type Message } from 'esbuild';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

/** A text is wrong or asks for what is not there: the user's mistake, told by file and line. */
export class BundleError extends Error {
  override readonly name = 'BundleError';
}

/** A file as CommonJS, and from where its lines come. */
export interface Text {
  readonly code: string;
  readonly map?: string;
}

/** Programs of a checkout have no package of that name beside them. */
export const observePath = fileURLToPath(
  new URL(`../observe.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url),
);

let isBuilding = false;

/** `buildSync` for calls within a program's turn, which the limit on a turn's time may cut off. */
export const build: typeof buildSync = (options) => {
  isBuilding = true;
  try {
    return buildSync(options);
  } finally {
    isBuilding = false;
  }
};

/** Whether a build was cut off. esbuild would give its answer to the next call, so it is reset. */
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
    target: 'node20',
    logLevel: 'silent',
    // As Node chooses among the files of a package: not those that are meant for bundlers.
    conditions: ['node'],
    ignoreAnnotations: true,
  }) satisfies BuildOptions;

/** For what is to run. The first line is left to the function around it. */
export const toRun = {
  sourcemap: 'external',
  supported: { 'dynamic-import': false },
  banner: { js: '//' },
} as const satisfies BuildOptions;

/**
 * esbuild takes all that `require` answers for CommonJS, but an ES module has its own default. And
 * it writes `import()` as `require`, for which a package may have another file.
 */
export const withInterop = (code: string): string =>
  code
    .replaceAll('.then(() => __toESM(require(', '.then(() => __toESM(__loader.import(')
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

/** esbuild's own words, with file and line. */
export function refusalOf(errors: readonly Message[], root: string): BundleError {
  const lines = errors.map(({ text, location }) =>
    location === null
      ? text
      : `${resolve(root, location.file)}:${location.line}:${location.column + 1}: ${text}`,
  );
  return new BundleError(lines.join('\n'));
}
