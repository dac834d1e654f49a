/** Prepares a Linux executable or a `#!` script to run as a node. */
import { realpathSync, statSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { NativeError } from '../../support/io/index.ts';
import { BundleError, Outputs, StoredDisk, type Executable } from '../machine/index.ts';
import { readElf } from './elf.ts';
import { forgetHostFiles, hostBytes } from './files/host.ts';
import { PRELOAD, projectOf } from './files/places.ts';
import { Incarnation } from './incarnation.ts';
import { emptyStepper, preloadLibrary } from './launch.ts';
import { Machine, type Program } from './machine.ts';
import { NodeCache } from './node-cache.ts';
import { fileProblem, requirePlatform } from './problems.ts';
import { variablesFor } from './variables.ts';

type Variables = Readonly<Record<string, string>>;

/** `name`: the path as the user wrote it. Throws a `BundleError` if it cannot run on Linux. */
export async function openProgram(path: string, name = path): Promise<Program> {
  forgetHostFiles();
  requirePlatform(name);
  const problem = fileProblem(name, path);
  if (problem !== null) throw new BundleError(problem);
  try {
    const cwd = realpathSync(dirname(path));
    return {
      path: join(cwd, basename(path)),
      cwd,
      env: variablesFor(path),
      empty: await emptyStepper(),
    };
  } catch (error) {
    throw error instanceof NativeError ? new BundleError(error.message) : error;
  }
}

/** A test opens its programs more than once, but a real server should start only once. */
const servers = new Map<string, NodeCache>();

export async function linuxExecutable(
  path: string,
  name: string,
  env: Variables,
  {
    isServer = false,
    ...own
  }: Partial<Omit<Program, 'path' | 'empty'>> & { isServer?: boolean } = {},
): Promise<Executable> {
  const opened = await openProgram(path, name);
  const program = { ...opened, project: projectOf(own.cwd ?? opened.cwd), ...own };
  const libraries = librariesOf(program, env);
  const missing = missingAmong(libraries);
  if (missing.length > 0) {
    throw new BundleError(
      `${name} needs ${missing.join(' and ')}, which the dynamic linker does not find: install ` +
        'that, or link it statically. A node does not inherit LD_LIBRARY_PATH',
    );
  }
  NodeCache.emptyAll();
  const [nodes, { mtimeMs }] = [new Map<string, NodeCache>(), statSync(path)];
  const isCpp = libraries.some((line) => line.includes('libstdc++'));
  const asServer = () =>
    isCpp
      ? { ...program, preload: preloadLibrary(), env: { ...program.env, LD_PRELOAD: PRELOAD } }
      : program;
  // One that runs in the user's folder may read scripts there, which change between tests.
  const outlivesTest = isServer && own.cwd === undefined;
  return {
    folders: [program.cwd],
    // An executable does not show whether it prints reports. Without any, these checks are idle.
    isClient: true,
    mayBeRaft: true,
    obstacles: [],
    checksItself: true,
    callsKernel: true,
    ownStepLimit: 5,
    sharesStarts: true,
    mountsItself: true,
    isOpaque: true,
    start(options, { nameOf }) {
      const [caches, key] = outlivesTest
        ? [servers, JSON.stringify([path, mtimeMs, options.id, options.args])]
        : [nodes, options.id];
      const cache =
        caches.get(key) ?? new NodeCache(isServer ? asServer() : program, nameOf, outlivesTest);
      caches.set(key, cache);
      return new Incarnation({ cache, ...cache.begin(options) });
    },
  };
}

/** Asks the GNU linker on the model, as `ldd` does on the host. The program does not run. */
function librariesOf(program: Program, env: Variables): string[] {
  const elf = readElf(hostBytes(realpathSync(program.path)));
  if ('problem' in elf || elf.interpreter?.includes('ld-linux') !== true) return [];
  return linesOf(program, [], { ...env, LD_TRACE_LOADED_OBJECTS: '1' });
}

function missingAmong(libraries: readonly string[]): string[] {
  const names = libraries.map((line) => /(\S+) => not found|version `(\S+)' not found/.exec(line));
  return [...new Set(names.flatMap((found) => found?.[1] ?? found?.[2] ?? []))];
}

const printed = new Map<string, string>();

/** What a short command prints on the model, such as `--version`. */
export async function outputOf(path: string, args: string[], env: Variables): Promise<string> {
  const key = JSON.stringify([path, statSync(path).mtimeMs, args, env]);
  if (!printed.has(key)) printed.set(key, linesOf(await openProgram(path), args, env).join('\n'));
  return printed.get(key) as string;
}

const MOST_STEPS = 200;

function linesOf(program: Program, args: string[], env: Variables): string[] {
  const hosts = { address: () => null, node: () => null };
  const options = { id: 'host', hosts, seed: 0, disk: new StoredDisk().disk, args, env };
  const outputs = new Outputs(() => '');
  const machine = new Machine(program, options, outputs);
  for (let step = 0; step < MOST_STEPS && outputs.end === null; step++) {
    const steady = step === 0 ? 0 : (outputs.wakeAt ?? Infinity);
    if (steady === Infinity) break;
    const moment = { wall: steady, steady, diskError: null, dns: null };
    machine.step({ kind: step === 0 ? 'start' : 'wake' }, moment, outputs);
  }
  machine.dispose();
  return outputs.said;
}
