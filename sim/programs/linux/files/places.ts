/** A node sees the project and Schism at fixed paths, so that no run depends on where they lie. */
import { existsSync } from 'node:fs';
import { homedir, tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { disks, type Disk, type Inode } from '../../machine/index.ts';
import { hostEntry, type HostEntry } from './host.ts';

const { addInode, entryOf, inodeOf, setEntry, ROOT } = disks;

/** Each `_` in `/_/_/_/_project` shows a folder above the project, so that `../shared` works. */
const [ABOVE, PROJECT, LEAST_ABOVE] = ['_', '_project', 3];
const [SCHISM, PRELOAD_NAME] = ['_schism', '_preload.so'];
export const PRELOAD = `/${PRELOAD_NAME}`;
const MARKS = ['package.json', 'go.mod', 'Cargo.toml', 'pyproject.toml', '.git'];
/** A checkout gives files new times. This is a day before the clocks of programs start. */
export const MODIFIED = Date.UTC(2025, 11, 31);

const ownCode = () => resolve(fileURLToPath(new URL('../../../', import.meta.url)));
export const isWithin = (path: string, folder: string): boolean =>
  `${path}/`.startsWith(`${folder}/`);

/** Nearest first. */
const foldersAbove = (path: string): string[] =>
  path === dirname(path) ? [] : [dirname(path), ...foldersAbove(dirname(path))];

const isCommon = (folder: string) =>
  /^\/(?:tmp|root|data|(?:usr\/(?:local\/)?)?s?bin)?$/.test(folder) ||
  [homedir(), tmpdir()].includes(folder);

/** The project to which a real folder belongs. A folder such as /usr/bin belongs to none. */
export function projectOf(folder: string): string | undefined {
  if (isCommon(folder)) return undefined;
  const isRoot = (one: string) =>
    !isCommon(one) && MARKS.some((mark) => existsSync(join(one, mark)));
  return [folder, ...foldersAbove(folder)].find(isRoot) ?? folder;
}

/** Host paths. */
export interface Placeable {
  readonly project?: string | undefined;
  /** The library that the node sees as `PRELOAD`. */
  readonly preload?: string;
}

/** The processes of a node share a disk, so the first one decides which project is on it. */
export function withPlaces(given: Disk, { project, preload }: Placeable): Disk {
  const disk = { ...given };
  const add = (parent: number, name: string, kind: Inode['kind'], host: string) => {
    const known = entryOf(inodeOf(disk, parent), name);
    if (known?.inode) return known.inode;
    const { number } = addInode(disk, kind, 0, { links: 1, shipped: host === '/' ? '' : host });
    setEntry(disk, parent, name, { name, inode: number, change: 0, isShipped: true });
    return number;
  };
  if (preload !== undefined) add(ROOT, PRELOAD_NAME, 'file', preload);
  add(ROOT, SCHISM, 'directory', ownCode());
  if (project === undefined || projectOn(disk) !== null) return disk;
  const above = foldersAbove(project);
  const installed = above.findLastIndex((folder) => hostEntry(join(folder, 'node_modules')));
  let parent = ROOT;
  for (let level = Math.max(LEAST_ABOVE - 1, installed); level >= 0; level--)
    parent = add(parent, ABOVE, 'directory', above[level] ?? '/');
  add(parent, PROJECT, 'directory', project);
  // A new disk has this folder, which would be a second copy.
  if (project === '/app') setEntry(disk, ROOT, 'app', null);
  return disk;
}

interface Moved {
  readonly host: string;
  readonly seen: string;
}

function projectOn(disk: Disk, folder = ROOT, path = ''): Moved | null {
  const [project, next] = [PROJECT, ABOVE].map((name) => entryOf(inodeOf(disk, folder), name));
  const host = project?.inode ? inodeOf(disk, project.inode).shipped : null;
  if (host !== null) return { host, seen: `${path}/${PROJECT}` };
  return next?.inode ? projectOn(disk, next.inode, `${path}/${ABOVE}`) : null;
}

/** Of the project, or a folder above it. Those that may hold the system's files stay in place. */
function fixedPathOf(path: string, { host, seen }: Moved): string | undefined {
  if (path === host) return seen;
  if (!isWithin(host, path) || isCommon(path) || /^(?:\/usr|\/var)?\/[^/]*$/.test(path))
    return undefined;
  return foldersAbove(seen).slice(0, -1)[foldersAbove(host).indexOf(path)];
}

/** For a `_` whose folder stays in place, the real path, under which its entries are kept. */
export function realPathOf(disk: Disk, path: string, { shipped }: Inode): string | null {
  const project = path.endsWith(`/${ABOVE}`) ? projectOn(disk) : null;
  if (project === null || shipped === null || !isWithin(project.seen, path)) return null;
  return fixedPathOf(shipped || '/', project) === undefined ? shipped : null;
}

/** A host file as this node finds it. The project's real path is a link to its fixed one. */
export function entryOn(disk: Disk, path: string): HostEntry | null {
  const [entry, project] = [hostEntry(path), projectOn(disk)];
  if (entry === null || project === null) return entry;
  const target = fixedPathOf(path, project);
  if (target !== undefined) return { ...entry, kind: 'link', mode: 0o777, target };
  if (!isWithin(path, project.host)) return entry;
  if (entry.kind === 'link') return { ...entry, target: moved(entry.target, project) };
  // Python would compile all installed packages again if their times changed.
  if (path.includes('/site-packages/')) return entry;
  if (path.endsWith('/__pycache__')) return null;
  return entry.kind === 'file' ? { ...entry, modified: MODIFIED } : entry;
}

/** Replaces a folder wherever a path begins with it: alone, in a list, a flag or a file URL. */
function moved(text: string, { host, seen }: Moved): string {
  const forms = [host, pathToFileURL(host).pathname].map((text) => RegExp.escape(text));
  const start = `(?<=^|[\\s=:,"']|file://)(?:${forms.join('|')})(?=$|[/:,"'])`;
  return text.replaceAll(new RegExp(start, 'g'), seen);
}

/** The text with the paths of Schism's own code as nodes see them. */
export const withOwnCode = (text: string): string =>
  moved(text, { host: ownCode(), seen: `/${SCHISM}` });

/** Paths, or a list of them, as this node sees them. */
export function pathOn(disk: Disk, text: string): string {
  const project = projectOn(disk);
  if (project === null || !text.includes('/')) return text;
  const hosts = foldersAbove(project.host);
  const packages = foldersAbove(project.seen)
    .slice(0, -1)
    .slice(0, hosts.length)
    .map((seen, level) => ({
      host: join(hosts[level] as string, 'node_modules'),
      seen: `${seen}/node_modules`,
    }));
  return [project, ...packages].reduce(moved, text);
}

/** The same for an argument or a variable. In a project at /app, `/app/login` may be no path. */
export function valueOn(disk: Disk, text: string): string {
  const isAmbiguous = dirname(projectOn(disk)?.host ?? '') === '/';
  return isAmbiguous && hostEntry(text)?.kind !== 'file' ? text : pathOn(disk, text);
}

/** Reports name the project's files by their paths in it. */
export const withoutProject = (text: string): string =>
  text.replaceAll(/(?:file:\/\/)?(?:\/_)+\/_project\//g, '');
