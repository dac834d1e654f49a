/** Paths of the host, in the form that other hosts read too. */
import { isAbsolute, relative, sep } from 'node:path';

/** With forward slashes. It is absolute if `path` is on another drive than `folder`. */
export function relativePath(folder: string, path: string): string {
  return relative(folder, path).replaceAll(sep, '/');
}

/** How a scenario in `folder` names the file: `./worker.ts`, `../worker.ts`. */
export function writtenPath(folder: string, path: string): string {
  const way = relativePath(folder, path);
  return way.startsWith('../') || isAbsolute(way) ? way : `./${way}`;
}

/** Whether a result of `relativePath` leaves its folder. */
export function leadsOutside(way: string): boolean {
  return way === '..' || way.startsWith('../') || isAbsolute(way);
}
