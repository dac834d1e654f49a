/** The files of a program's project, which appear under /app. No other host files can be read. */
import fs from 'node:fs';
import { contentOf, type Content } from '../../../machine/disk/content.ts';
import { noteRead, running } from '../../runtime.ts';

const ROOT = '/app/';

/** The host paths that a path under /app may refer to. */
function placesOf(path: string): readonly string[] {
  const rest = path.slice(ROOT.length);
  const { folders } = running().startOptions;
  const isPackaged = /^node_modules(?:\/|$)/.test(rest);
  return (isPackaged ? folders : folders.slice(0, 1)).map((one) => `${one}/${rest}`);
}

/**
 * Windows and macOS also find a file by a name in another case, and Linux does not. The disk looks
 * up one name at a time, so only the last one needs the check.
 */
function isSpelledExactly(place: string): boolean {
  if (process.platform === 'linux' || place.endsWith('/')) return true;
  const start = place.lastIndexOf('/') + 1;
  const wanted = place.slice(start).normalize();
  return fs.readdirSync(place.slice(0, start)).some((name) => name.normalize() === wanted);
}

function find(path: string): { readonly place: string; readonly stats: fs.Stats } | null {
  for (const place of placesOf(path)) {
    running().startOptions.shared?.sources.read.add(place);
    const stats = fs.statSync(place, { throwIfNoEntry: false });
    if (stats !== undefined && isSpelledExactly(place)) return { place, stats };
  }
  return null;
}

/** Returns null if the project has no such file or directory. */
export function packagedKind(path: string): 'file' | 'directory' | null {
  const stats = find(path)?.stats;
  if (stats?.isDirectory() === true) return 'directory';
  return stats?.isFile() === true ? 'file' : null;
}

/** Cached per process, because an upgrade may switch to another project. */
export function packagedContent(path: string): Content {
  const { modules } = running().own;
  const key = `shipped ${path}`;
  if (!modules.has(key)) {
    const found = find(path);
    const bytes = found?.stats.isFile() === true ? fs.readFileSync(found.place) : Buffer.alloc(0);
    if (found !== null) noteRead(found.place);
    modules.set(key, contentOf(bytes));
  }
  return modules.get(key) as Content;
}

export function packagedNames(path: string): readonly string[] {
  const found = find(`${path}/`);
  if (found?.stats.isDirectory() !== true) return [];
  // The final dot makes the cache compare hidden entries too.
  running().startOptions.shared?.sources.read.add(`${found.place}/.`);
  return fs.readdirSync(found.place);
}
