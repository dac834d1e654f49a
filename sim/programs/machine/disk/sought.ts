/** Tells a story which of the files that a power cut has harmed a program goes on to need. */
import type { LogEvent } from '../../../engine/index.ts';
import type { Disk } from './disk.ts';

interface Machine {
  readonly disk: Disk;
  readonly world: { log(event: LogEvent): void };
}

/** Call it when a program opens a file without truncating it, or finds that a path is missing. */
export function noteSought({ disk, world }: Machine, path: string): void {
  if (disk.lostPaths?.[path] === true)
    world.log({ event: 'machine', context: { soughtFile: path } });
}
