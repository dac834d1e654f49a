/** Finds imports in a program's own files that cannot run in a simulation. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { refusals } from '../inside/modules/refusals.ts';
import { addOnProblem, driverProblem } from '../inside/packages/unsupported.ts';
import type { Listed } from './graph.ts';
import { packageOf, placeOf, type Folders } from './located.ts';

const IMPORT = /(?:\bfrom|\brequire\s*\(|\bimport\s*\(?)\s*['"]([^'"\n]+)['"]/g;
const NO_IMPORT = /^\s*(?:\/\/|\/?\*|(?:import|export) type\b)/;
const MODULES = /^(?:node:)?(child_process|cluster|worker_threads)$|^node:(sqlite|ffi)$/;
const SUPPORTED = new Set(['bcrypt', 'argon2', '@node-rs/argon2', '@sentry/profiling-node']);
const ADD_ON_TOOLS = /^(?:node-gyp-build|bindings|prebuild-install|(?:@mapbox\/)?node-pre-gyp)$/;

interface Manifest {
  readonly napi?: unknown;
  readonly dependencies?: object;
}

function isAddOn(name: string, file: string): boolean {
  const folder =
    file.slice(0, file.lastIndexOf(join('node_modules', name))) + `node_modules/${name}`;
  const path = join(folder, 'package.json');
  if (SUPPORTED.has(name) || !existsSync(path)) return false;
  const { napi, dependencies = {} } = JSON.parse(readFileSync(path, 'utf8')) as Manifest;
  const usesTool = Object.keys(dependencies).some((one) => ADD_ON_TOOLS.test(one));
  return usesTool || napi !== undefined || name === 'sharp' || name === 'libsql';
}

function findProblem(name: string, file: string | undefined, folders: Folders): string | undefined {
  const module = MODULES.exec(name)?.slice(1).join('');
  if (module !== undefined)
    return `${module} cannot run in the simulated Node.js: ${refusals[module]}`;
  if (name.endsWith('.node')) return addOnProblem(name);
  const owner = file === undefined ? null : packageOf(file, folders);
  if (file === undefined || owner === null) return undefined;
  return driverProblem(owner) ?? (isAddOn(owner, file) ? addOnProblem(owner) : undefined);
}

/** Each problem with its remedy and the first line that imports it. */
export function listObstacles(files: ReadonlyMap<string, Listed>, folders: Folders): string[] {
  const places = new Map<string, string>();
  for (const [path, { imports }] of files) {
    if (packageOf(path, folders) !== null || path.endsWith('.json')) continue;
    for (const [index, line] of readFileSync(path, 'utf8').split('\n').entries()) {
      for (const [, name = ''] of NO_IMPORT.test(line) ? [] : line.matchAll(IMPORT)) {
        const file = imports.get(name) ?? imports.get(`import:${name}`);
        const problem = findProblem(name, file, folders);
        if (problem === undefined || places.has(problem)) continue;
        places.set(problem, `${placeOf(path, folders).slice('/app/'.length)}:${index + 1}`);
      }
    }
  }
  return [...places].map(([problem, place]) => `${place}: ${problem}`);
}
