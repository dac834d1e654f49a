/** Checks that the files in the options of `simulate` exist. */
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, relative, resolve } from 'node:path';
import { z } from 'zod';
import { CLIENT, isCommand, isFilePath, nearest, setupCommand } from '../../scenario/index.ts';
import { pathWithArguments } from '../../programs/cluster/index.ts';
import { standIns } from '../../programs/stand-ins/index.ts';

/** Reports programs whose files do not exist, and suggests the closest name. */
export function missingFiles(options: unknown, folder: string): string[] {
  const shape = z.object({ programs: z.record(z.string(), z.unknown()) }).safeParse(options);
  return Object.entries(shape.data?.programs ?? {}).flatMap(([name, program]) => {
    // With `start`, it may be a name on the PATH.
    const run = z.object({ run: z.string(), start: z.never().optional() }).safeParse(program)
      .data?.run;
    if (run === CLIENT && 'client' in (options as object)) return [];
    const why =
      run === undefined ? null : (pathWithArguments(run, folder) ?? whyMissing(run, folder));
    return why === null ? [] : [`programs.${name}.run: ${why}`];
  });
}

export function missingSetup(options: unknown, folder: string): string[] {
  const setup = z.object({ setup: setupCommand }).safeParse(options).data?.setup;
  const why = setup === undefined ? null : whyMissing(setup, folder);
  return why === null ? [] : [`setup: ${why}`];
}

function whyMissing(run: string, folder: string): string | null {
  const isFile = isFilePath(run);
  if (isCommand(run) || Object.hasOwn(standIns, run)) return null;
  const path = resolve(folder, run);
  if (existsSync(path))
    return isFile ? null : `the path of a file must start with ./; did you mean ./${run}?`;
  if (!isFile) {
    const known = Object.keys(standIns).join(', ');
    return `there is no stand-in "${run}": use one of ${known}, or a path that starts with ./`;
  }
  const beside = existsSync(dirname(path)) ? readdirSync(dirname(path)) : [];
  const near = nearest(basename(path), beside);
  const advice = near === null ? '' : `; did you mean ${near}?`;
  return `there is no file ${relative('.', path)}${advice}`;
}
