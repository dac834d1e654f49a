/** Prepares a Linux executable or a `#!` script to run as a node. */
import { realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import { NativeError } from '../io/index.ts';
import { BundleError, type Executable } from '../node/index.ts';
import { forgetHostFiles } from './files/host.ts';
import { Incarnation, type NodeCache } from './incarnation.ts';
import { emptyStepper } from './launch.ts';
import type { Program } from './machine.ts';

/** `cwd`: its working directory. Throws a `BundleError` if it cannot run on this machine. */
export async function openProgram(path: string, cwd: string): Promise<Program> {
  forgetHostFiles();
  try {
    const searchPath = '/usr/local/bin:/usr/bin:/bin';
    return {
      path,
      cwd: realpathSync(cwd),
      searchPath,
      empty: await emptyStepper(),
      hostFiles: new Set(),
    };
  } catch (error) {
    throw error instanceof NativeError ? new BundleError(error.message) : error;
  }
}

export async function linuxExecutable(path: string, cwd: string): Promise<Executable> {
  const program = await openProgram(path, cwd);
  const nodes = new Map<string, NodeCache>();
  return {
    folders: [dirname(path)],
    // A script or an interpreter does not show whether it prints reports. Without any, these are idle.
    isClient: true,
    mayBeRaft: true,
    obstacles: [],
    start(options, ticks) {
      const cache = nodes.get(options.id) ?? { histories: [], parked: [] };
      nodes.set(options.id, cache);
      return Incarnation.begin(program, options, cache, ticks);
    },
  };
}
