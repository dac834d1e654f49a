/** Lets tests treat the paths of Windows like those of Unix. */
import { sep } from 'node:path';

/** A path of the host with forward slashes: to compare it, or to write it into code. */
export function withSlashes(path: string): string {
  return path.replaceAll(sep, '/');
}
