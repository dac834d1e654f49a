/**
 * The file system of a node: its simulated disk, with the host's files beneath it. A host file gets
 * an inode when it is first looked up, and a private copy when it is first written.
 */
import { finish, mixNumber, mixString } from '../../../engine/index.ts';
import { disks, type Content, type Disk, type Inode } from '../../machine/index.ts';
import { AT, E, HIGH, MILLISECOND, PAGE, roundUp, S } from '../abi.ts';
import type { Bytes } from '../elf.ts';
import { fail } from '../errors.ts';
import type { Kernel, Status } from '../kernel.ts';
import { checkLimit } from '../limits.ts';
import { EPOCH } from '../stepper.ts';
import { encodeText } from '../text.ts';
import { hostEntry, hostNames } from './host.ts';
import { isRewritten, paddedBytes } from './indexes.ts';
import { entryOn, MODIFIED, realPathOf } from './places.ts';

const { addInode, entryOf, inodeOf, setEntry, updateInode, ROOT } = disks;
const [MOST_LINKS, LONGEST_NAME] = [40, 255];

/**
 * What describes the host, not a program on it. `made-up.ts` replaces a few of these. In /run,
 * desktops mount disks and NixOS keeps its commands.
 */
const HIDDEN = new RegExp(
  '^/(?:(?:proc|sys|dev|run(?!/media|/current-system))(?:/|$)|' +
    'etc/(?:resolv\\.conf|localtime|timezone|machine-id|hostname|environment)$)',
);
/** Their host entries change all the time, so they can be looked up but are not listed. */
const UNLISTED = new Set(['/tmp', '/var/tmp']);
/** Where packages install their files. */
const SYSTEM = /^\/(?:usr|etc|lib|lib64|bin)(?:\/|$)/;
/** A folder in /home would hide that of a real user: Docker's image of Node.js has /home/node. */
export const HOME = '/run/home';
/** The folders of all processes in /proc share the inode of this one. */
export const PROC_FOLDER = '/proc/self/fd';

/** A resolved path: its parent directory, its name there, and its inode if it exists. */
export interface Place {
  readonly directory: number;
  readonly name: string;
  readonly inode: Inode | null;
  /** Absolute, without dots and symbolic links. */
  readonly path: string;
}

/** `needed`: host paths that must be visible. /data is the node's own unless one lies in it. */
export function withHostFiles(given: Disk, needed: readonly string[]): Disk {
  const disk = { ...given };
  if (inodeOf(disk, ROOT).shipped !== null) return disk;
  updateInode(disk, ROOT, { shipped: '' });
  const hasData = needed.some((path) => `${path}/`.startsWith('/data/'));
  for (const name of ['tmp', 'root', ...(hasData ? ['data'] : [])]) {
    const number = entryOf(inodeOf(disk, ROOT), name)?.inode;
    if (number) updateInode(disk, number, { shipped: `/${name}` });
  }
  const folders = [HOME, '/dev/shm', PROC_FOLDER, '/sys'].map((path) => ({ path }));
  const made = disks.withLayout(disk, folders);
  for (const [path, mode] of Object.entries({
    '/tmp': 0o1777,
    '/dev/shm': 0o1777,
    '/run': 0o755,
  })) {
    // A container may have mounted a volume there.
    const { inode } = locate({ disk: made }, path, AT.NOFOLLOW);
    if (inode?.kind === 'directory')
      updateInode(made, inode.number, { mode, tmpfs: path === '/tmp' ? undefined : inode.number });
  }
  return made;
}

/** Resolves an absolute path. `flags` may have `AT_SYMLINK_NOFOLLOW`. */
export function locate({ disk }: Pick<Kernel, 'disk'>, path: string, flags = 0): Place {
  const trail: Place[] = [{ directory: ROOT, name: '', inode: inodeOf(disk, ROOT), path: '/' }];
  const left = partsOf(path);
  const follows = (flags & AT.NOFOLLOW) === 0 || path.endsWith('/');
  let links = 0;
  for (let name = left.pop(); name !== undefined; name = left.pop()) {
    const { inode: parent, path: above } = trail.at(-1) as Place;
    if (parent?.kind !== 'directory') fail(parent === null ? E.NOENT : E.NOTDIR);
    if (name === '..' && trail.length > 1) trail.pop();
    if (name === '.' || name === '..') continue;
    if (name.length > LONGEST_NAME / 3 && encodeText(name).length > LONGEST_NAME)
      fail(E.NAMETOOLONG);
    const real = realFolder(disk, above, parent);
    const directory = (real === parent || entryOf(parent, name) ? parent : real).number;
    const inode = childOf(disk, directory, name);
    if (inode?.kind === 'link' && (follows || left.length > 0)) {
      if (++links > MOST_LINKS) fail(E.LOOP);
      if (inode.target.startsWith('/')) trail.length = 1;
      left.push(...partsOf(inode.target));
    } else {
      trail.push({
        directory,
        name,
        inode,
        path: `${above === '/' ? '' : above}/${name}`,
      });
    }
  }
  const place = trail.at(-1) as Place;
  if (place.inode?.kind === 'directory')
    return { ...place, inode: realFolder(disk, place.path, place.inode) };
  return path.endsWith('/') && place.inode?.kind === 'file' ? fail(E.NOTDIR) : place;
}

/** A folder such as /tmp above the project has two paths, as with a bind mount. */
function realFolder(disk: Disk, path: string, folder: Inode): Inode {
  const real = realPathOf(disk, path, folder);
  if (real === null || HIDDEN.test(real)) return folder;
  try {
    const { inode } = locate({ disk }, real, AT.NOFOLLOW);
    return inode?.kind === 'directory' && inode.shipped === real ? inode : folder;
  } catch {
    // A container has mounted something else on the way.
    return folder;
  }
}

export function find(kernel: Kernel, path: string, flags = 0): Place & { readonly inode: Inode } {
  const place = locate(kernel, path, flags);
  if (place.inode === null) disks.noteSought(kernel, place.path);
  return place.inode === null ? fail(E.NOENT) : (place as Place & { readonly inode: Inode });
}

/** The components of a path, in reverse order. */
const partsOf = (path: string): string[] => path.split('/').filter(Boolean).reverse();

export function childOf(disk: Disk, directory: number, name: string): Inode | null {
  const parent = inodeOf(disk, directory);
  const entry = entryOf(parent, name);
  if (entry !== undefined) return entry.inode === 0 ? null : inodeOf(disk, entry.inode);
  const shipped = `${parent.shipped}/${name}`;
  const found = parent.shipped === null || HIDDEN.test(shipped) ? null : entryOn(disk, shipped);
  if (found === null) return null;
  const { kind, mode, target, modified } = found;
  const serial = serialOfHostFile(parent, name);
  const inode = addInode(disk, kind, modified, { shipped, mode, target, links: 1, serial });
  setEntry(disk, directory, name, { name, inode: inode.number, change: 0, isShipped: true });
  return inode;
}

/** A hash of the path in 52 bits, above the numbers of the node's own files. */
function serialOfHostFile({ serial = 0 }: Inode, name: string): number {
  const hash = (lane: number): number => finish(mixString(mixNumber(lane, serial), name)) >>> 0;
  return ((hash(1) >>> 12) + 1) * HIGH + hash(2);
}

/** The inode number that a program sees. */
export function serialOf({ number, serial = number }: Inode): number {
  return serial;
}

/** An install can change a listing, so a replay that diverges must be able to name the folder. */
export function noteListed({ hostFiles }: Kernel, { shipped }: Inode): void {
  if (shipped !== null && SYSTEM.test(shipped)) hostFiles.add(`${shipped}/`);
}

/** The same for a file that a program has tried to open, and that an install may add. */
export function noteAbsent({ hostFiles }: Kernel, path: string): void {
  if (SYSTEM.test(path) && !HIDDEN.test(path)) hostFiles.add(path);
}

export function namesIn(disk: Disk, number: number): string[] {
  const directory = inodeOf(disk, number);
  const { shipped } = directory;
  const isListed = shipped !== null && !HIDDEN.test(shipped) && !UNLISTED.has(shipped);
  const own = disks.entriesIn(directory).map(({ name }) => name);
  return [...new Set([...own, ...(isListed ? hostNames(shipped) : [])])]
    .filter((name) => childOf(disk, number, name) !== null)
    .toSorted((a, b) => (a < b ? -1 : 1));
}

export function bytesOf(kernel: Kernel, { shipped, data }: Inode): Bytes {
  if (shipped !== null) {
    kernel.hostFiles.add(shipped);
    return paddedBytes(shipped);
  }
  const { content } = data.cached;
  const read = (offset: number, length: number) =>
    disks.bytesOf(content, offset, Math.min(offset + length, content.size));
  return { size: content.size, read };
}

export function statusOf(kernel: Kernel, inode: Inode): Status {
  const { disk } = kernel;
  const { kind, shipped, data, modified, accessed, changed } = inode;
  const type = { file: S.REG, directory: S.DIR, link: S.LNK }[kind];
  const fileSize = () => (shipped === null ? data.cached.content.size : paddedBytes(shipped).size);
  const size =
    kind === 'file' ? fileSize() : kind === 'link' ? encodeText(inode.target).length : PAGE;
  const isDense = kind === 'directory' || (kind === 'file' && shipped !== null);
  const hasFixedTimes = kind === 'file' && shipped !== null && isRewritten(shipped);
  // A time that the node itself has set stays.
  const seen = (time: number): number => (hasFixedTimes && time === inode.born ? MODIFIED : time);
  return {
    mode: type | inode.mode,
    inode: inode.number,
    serial: serialOf(inode),
    links: kind === 'directory' ? linksOfFolder(disk, inode) : inode.links,
    size,
    occupied: isDense ? roundUp(size, PAGE) : disks.bytesOccupied(inode),
    // MariaDB never syncs a log that is on the same file system as /dev/shm.
    fileSystem: inode.tmpfs,
    modified: seen(modified),
    accessed: seen(accessed),
    changed: seen(changed),
  };
}

/** As in overlayfs, a folder that is merged with the host's has one link, which means "unknown". */
function linksOfFolder(disk: Disk, folder: Inode): number {
  if (folder.links === 0) return 0;
  if (folder.shipped !== null && !HIDDEN.test(folder.shipped) && hostEntry(folder.shipped || '/'))
    return 1;
  const isFolder = (number: number) => number !== 0 && inodeOf(disk, number).kind === 'directory';
  return 2 + disks.entriesIn(folder).filter(({ inode }) => isFolder(inode)).length;
}

/** The wall clock and the monotonic clock, in the milliseconds of the disk. */
export const wallMs = ({ now, wallOffset }: Kernel): number =>
  EPOCH * 1000 + Math.floor((now + wallOffset) / MILLISECOND);
export const steadyMs = ({ now, bootTime }: Kernel): number => (now - bootTime) / MILLISECOND;

/** Fails while the disk that has this inode is failing, or is full and a new block is needed. */
export function expectDisk(kernel: Kernel, number = ROOT, needsBlock = false): void {
  if (kernel.diskError === null || inodeOf(kernel.disk, number).tmpfs) return;
  if (kernel.diskError === 'ENOSPC' && !needsBlock) return;
  kernel.world.hasDiskError = true;
  if (kernel.diskError === 'EIO') fail(E.IO);
  kernel.isFilling = false;
  fail(E.NOSPC);
}

/** A new inode without a name, in the file system of a directory. */
export function createIn(
  kernel: Kernel,
  directory: number,
  kind: Inode['kind'],
  fields: Partial<Inode>,
): number {
  expectDisk(kernel, directory, kind === 'directory');
  checkLimit('files', kernel.disk.inodeCount + 1);
  const { tmpfs } = inodeOf(kernel.disk, directory);
  return addInode(kernel.disk, kind, wallMs(kernel), { ...fields, tmpfs }).number;
}

export function create(
  kernel: Kernel,
  place: Place,
  kind: Inode['kind'],
  fields: Partial<Inode>,
): number {
  if (place.inode !== null) fail(E.EXIST);
  const number = createIn(kernel, place.directory, kind, fields);
  changeNames(kernel, `creation of ${place.path}`, [place, number]);
  return number;
}

/** Atomically points each entry at an inode. Inode 0 removes the entry. */
export function changeNames(
  kernel: Kernel,
  text: string,
  ...changes: (readonly [Place, number])[]
): void {
  const { disk } = kernel;
  const edits = changes.map(([{ directory, name }, inode]) => ({ directory, name, inode }));
  const freed = disks.changeNames(disk, text, edits, steadyMs(kernel));
  kernel.world.noteCall(disks.namingOf(changes));
  const time = wallMs(kernel);
  for (const number of changes.flatMap(([{ inode }, named]) => [inode?.number, named]))
    if (number) updateInode(disk, number, { changed: time });
  for (const { directory } of edits)
    updateInode(disk, directory, { modified: time, changed: time });
  if (freed !== null) dropIfUnused(kernel, freed.number);
}

/** A file without a name exists for as long as it is open or mapped. */
export function dropIfUnused({ disk, openInodes, processes }: Kernel, number: number): void {
  if (inodeOf(disk, number).links > 0 || openInodes.has(number)) return;
  if (!processes.some(({ mappings }) => mappings.some(({ inode }) => inode === number)))
    disks.dropInode(disk, number);
}

/** Returns the content that it replaces. */
export function setContent(kernel: Kernel, number: number, content: Content): Content {
  const [{ data: old }, time] = [inodeOf(kernel.disk, number), wallMs(kernel)];
  const data = disks.withContent(old, content, steadyMs(kernel));
  updateInode(kernel.disk, number, { data, modified: time, changed: time });
  return old.cached.content;
}
