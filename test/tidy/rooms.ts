/** The rules about several files at once: doors, circles of imports, the size of folders. */
import { dirname } from 'node:path/posix';
import { resolve } from './layers.ts';
import { importsOf, lineOf, type Finding, type Source } from './source.ts';

export const maxFiles = 25;

/** The first that fits is a file's room; deeper folders belong to it. */
const rooms = [
  /^sim\/(?:cli\/[^/]+|history\/formats)\//,
  /^(?:sim|protocols)\/[^/]+\//,
  /^invariants\/history\//,
  /^(?:sim|protocols|invariants)\//,
];

/** Entered beside `index.ts`, because they are loaded apart from the rest of their room. */
const sideDoors = [
  /^protocols\/.*(?:\/entry|\/panel|\.generated)\.ts$/,
  /^sim\/cli\/[^/]+\/command\.ts$/,
  /^sim\/maelstrom\/entry\.ts$/,
  /^sim\/programs\/(?:observe|(?:decoders|stand-ins)\/index)\.ts$/,
];

export function checkRooms(files: readonly Source[]): Finding[] {
  return [...files.flatMap(checkDoors), ...checkCircles(files), ...checkFolders(files)];
}

function roomOf(path: string): string | undefined {
  return rooms.map((room) => room.exec(path)?.[0]).find((room) => room !== undefined);
}

function targetsOf(file: Source): { line: number; target: string }[] {
  return importsOf(file)
    .filter(({ specifier }) => specifier.startsWith('.'))
    .map(({ line, specifier }) => ({ line, target: resolve(file.path, specifier) }));
}

/** Tests and scripts are in no room, and may look at the inside of any. */
function checkDoors(file: Source): Finding[] {
  const { path, text, code } = file;
  const own = roomOf(path);
  if (own === undefined) return [];
  const stars = Array.from(code.matchAll(/\bexport\s+(?:type\s+)?\*\s+from\b/g), ({ index }) => ({
    path,
    line: lineOf(text, index),
    message: 'list the names that are exported',
  }));
  const windows = targetsOf(file).flatMap(({ line, target }) => {
    const room = roomOf(target) ?? own;
    const door = `${room}index.ts`;
    if (room === own || target === door || sideDoors.some((side) => side.test(target))) return [];
    return [{ path, line, message: `import it from ${door}, not from ${target}` }];
  });
  return [...stars, ...windows];
}

/** Imports of types and `import()` count too. */
function checkCircles(files: readonly Source[]): Finding[] {
  const unseen = new Map(files.map((file) => [file.path, targetsOf(file)]));
  const follow = (path: string, before: readonly string[]): Finding[] => {
    const targets = unseen.get(path) ?? [];
    unseen.delete(path);
    const trail = [...before, path];
    return targets.flatMap(({ line, target }) => {
      if (!trail.includes(target)) return follow(target, trail);
      const circle = [...trail.slice(trail.indexOf(target)), target].join(' > ');
      return [{ path, line, message: `a circle of imports: ${circle}` }];
    });
  };
  return files.flatMap(({ path }) => follow(path, []));
}

function checkFolders(files: readonly Source[]): Finding[] {
  const folders = files.map(({ path }) => dirname(path));
  return [...new Set(folders)].flatMap((path) => {
    const count = folders.filter((folder) => folder === path).length;
    const message = `${count} files side by side; group them by subject, at most ${maxFiles}`;
    return count > maxFiles ? [{ path, line: 1, message }] : [];
  });
}
