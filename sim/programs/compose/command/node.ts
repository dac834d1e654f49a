/** A command line of `node`, or of a runner that takes the same flags, as a step. */
import { existsSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join, resolve, sep } from 'node:path';
import { isFile } from '../../../support/io/index.ts';
import { missingEnvFile, readDotenv } from '../file/env-file.ts';
import { shown, type Env } from '../findings.ts';
import { takeFlags, valuesOf } from './flags.ts';
import type { Call, Shell } from './state.ts';
import { manifestIn, runPackageScript } from './packages.ts';
import { CommandError, expectKnown, splitWords } from './words.ts';

const WITH_VALUE = new RegExp(
  '^(?:-[rCPO]|--(?:require|import|(?:experimental-)?loader|env-file(?:-if-exists)?|conditions' +
    '|watch-path|run|title|inspect-port|disable-warning|dns-result-order|unhandled-rejections' +
    '|project|tsconfig|compiler(?:-options)?|ignore(?:-watch)?|include|exclude))$',
);

/** Schism compiles TypeScript and maps stacks itself. */
const COMPILERS = new RegExp(
  '^(?:tsx|ts-node|tsconfig-paths|source-map-support|esbuild-register|jiti|sucrase|esm' +
    '|@swc-node/register|@swc/register|@babel/register|@esbuild-kit/[\\w-]+)(?:/|$)',
);

/** Flags that are applied here, or are for development. */
const NOT_PASSED = /^-(?:r\b|-(?:require|import|(?:experimental-)?loader|env-file|watch|inspect))/;

const ENDINGS = ['', '.js', '.json', '.ts', '.mjs', '.cjs', '/index.js', '/index.ts'];

/** `known` is the entry file, if the caller has found it on this machine already. */
export function runNode(args: readonly string[], call: Call, shell: Shell, known?: string): void {
  const [own, [entry, ...rest]] = takeFlags(args, WITH_VALUE);
  const [script] = valuesOf(own, /^--run$/);
  if (script !== undefined) {
    const given = entry === undefined ? [] : [entry, ...rest];
    return runPackageScript(script, given, call, shell, { hasHooks: false });
  }
  if (entry === undefined || valuesOf(own, /^(?:-e|-p|--eval|--print|--test)$/).length > 0) {
    throw new CommandError('node needs a file to run: put the code into one');
  }
  const fromFiles = own
    .filter(([name]) => name.startsWith('--env-file'))
    .map(([name, path]) => envFileOf(path, call, shell, name === '--env-file'));
  // As in Node, the environment wins over the files.
  const env = Object.assign({}, ...fromFiles, call.env) as Env;
  const flags = [...takeFlags(splitWords(env['NODE_OPTIONS'] ?? '') ?? [], WITH_VALUE)[0], ...own];
  expectKnown([...args, ...Object.values(env)]);
  const file = known ?? moduleAt(entry, call, shell);
  const folders = shell.folders(call);
  const cwd =
    folders.find((one) => file.startsWith(one + sep)) ?? folders.find((one) => existsSync(one));
  if (cwd === undefined) throw new CommandError(`the project has no folder for ${call.cwd}`);
  for (const [name] of flags) {
    if (/^(?:-C|--(?:conditions|unhandled-rejections))$/.test(name)) {
      shell.found.notes.add(`the flag ${name} of node is applied only by runtime: 'node'`);
    }
  }
  const loaders = valuesOf(flags, /loader$/).filter((name) => !COMPILERS.test(name));
  for (const name of loaders) shell.found.notes.add(`the loader ${name} is not run`);
  const preloads = [...valuesOf(flags, /^(?:-r|--require)$/), ...valuesOf(flags, /^--import$/)]
    .filter((name) => !COMPILERS.test(name.replace(/^.*node_modules\//, '')))
    .map((name) => (/^[./]/.test(name) ? moduleAt(name, call, shell) : packageAt(name, cwd)));
  const kept = flags
    .map(([name, value]) =>
      value === '' ? name : `${name === '-C' ? '--conditions' : name}=${value}`,
    )
    .filter((flag) => !NOT_PASSED.test(flag) && process.allowedNodeEnvironmentFlags.has(flag));
  shell.steps.push({
    file,
    args: rest,
    env,
    preloads,
    cwd,
    ...(kept.length > 0 && { flags: kept }),
  });
}

/** An env file in the format of Node and dotenv. */
export function envFileOf(path: string, call: Call, shell: Shell, isRequired: boolean): Env {
  const file = shell.find(path, call);
  if (file === undefined) {
    const [place = path] = shell.locate(resolve(call.cwd, path));
    if (isRequired) throw new CommandError(missingEnvFile(place));
    return {};
  }
  const env = readDotenv(file);
  shell.found.envFiles.add(file);
  shell.found.variables.push(...Object.entries(env));
  return env;
}

/** The file that Node would load for a path, if there is one. */
export function findModule(path: string, call: Call, shell: Shell): string | undefined {
  const main = manifestIn(shell.find(join(path, 'package.json'), call))?.main;
  const stems = typeof main === 'string' ? [path, join(path, main)] : [path];
  return stems
    .flatMap((stem) => ENDINGS.map((ending) => shell.find(stem + ending, call)))
    .find((one) => one !== undefined);
}

function moduleAt(path: string, call: Call, shell: Shell): string {
  const file = findModule(path, call, shell);
  if (file !== undefined) return file;
  const [place = path] = shell.locate(resolve(call.cwd, path));
  const manifest = shell
    .folders(call)
    .map((one) => join(one, 'package.json'))
    .find(isFile);
  const canBuild = manifestIn(manifest)?.scripts?.['build'] !== undefined;
  const isOutput = /(?:^|\/)(?:dist|build|out|lib|\.next|\.output)(?:\/|$)/.test(shown(place));
  const remedy = place.includes('node_modules')
    ? ': install the packages first'
    : isOutput || canBuild
      ? `: build the project first${canBuild ? ' (npm run build)' : ''}`
      : '';
  throw new CommandError(`there is no file ${shown(place)}${remedy}`);
}

function packageAt(name: string, cwd: string): string {
  try {
    return createRequire(join(cwd, 'index.js')).resolve(name);
  } catch {
    throw new CommandError(`node cannot preload ${name}: install its package first`);
  }
}
