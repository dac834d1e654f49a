/** Where the files of a run go. */
import { join } from 'node:path';
import { isFolder } from '../../support/io/index.ts';

export interface Place {
  /** The base name of the files, used if `out` is a folder. */
  readonly name: string;
  /** The folder or trace file that the user gave. Default: the folder `out`. */
  readonly out: string | undefined;
}

/** The path of the files without their extensions. */
export function stemOf({ name, out }: Place): string {
  const file = name.replaceAll(/[^\p{L}\p{M}\p{N}_.-]+/gu, '-');
  const isFile = out !== undefined && !/[/\\]$/.test(out) && !isFolder(out);
  return isFile ? out.replace(/\.msgpack$/, '') : join(out ?? 'out', file);
}
