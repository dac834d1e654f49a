/** An open file or directory of the node's file system. */
import { ensure } from '../../../engine/index.ts';
import { disks, type Content, type Covered, type Inode } from '../../machine/index.ts';
import { E, O } from '../abi.ts';
import { partThatFits } from '../choices.ts';
import { fail } from '../errors.ts';
import { finish, type Kernel, type Status, type Thread } from '../kernel.ts';
import { checkLimit } from '../limits.ts';
import { changeFile, collectStores } from './mappings.ts';
import { BaseFile } from './open-file.ts';
import { bytesOf, dropIfUnused, expectDisk, statusOf, steadyMs, wallMs } from './tree.ts';

/** `O_DIRECT` transfers whole sectors. It bypasses the page cache, but not that of the drive. */
const SECTOR = 512;
const DAY_MS = 86_400_000;

/**
 * With `blocking_syncs` the thread waits for `endSync`; see `calls/disk-waits.ts`. Otherwise it
 * continues at once, and the engine holds back the node's output until the sync ends.
 */
function beginSync(kernel: Kernel, path: string, covered: Covered): void {
  const { disk, world, syncs, options } = kernel;
  const copy = { ...disk };
  kernel.network.flush();
  const isBlocking = options.harsh?.blocking_syncs === undefined;
  world.noteCall({ kind: 'sync', path, isBlocking });
  if (isBlocking) {
    syncs.push(null);
    disks.makeDurable(disk, covered);
    world.persist({ ...disk }, copy);
  } else {
    syncs.push({ covered });
    for (const sync of syncs) if (sync !== null) disks.makeDurable(copy, sync.covered);
    world.persist(copy, null);
  }
}

export function endSync(kernel: Kernel): void {
  const { covered, caller, completion } = kernel.syncs.shift() ?? {};
  if (covered !== undefined) disks.makeDurable(kernel.disk, covered);
  completion?.post(kernel);
  if (caller?.thread.waitsFor === 'disk') finish(caller.thread, caller.result);
}

export function syncFile(
  kernel: Kernel,
  { number, path }: Pick<DiskFile, 'number' | 'path'>,
  isDataOnly: boolean,
): void {
  collectStores(kernel);
  if (disks.inodeOf(kernel.disk, number).tmpfs) return;
  const isStrict = kernel.options.harsh?.strict_sync !== undefined;
  if (isStrict && kernel.diskError === 'EIO') {
    const { data } = disks.inodeOf(kernel.disk, number);
    const failed = disks.withFailedSync(disks.writtenBack(data, steadyMs(kernel)));
    disks.updateInode(kernel.disk, number, { data: failed });
    disks.record(kernel.disk, 'failed sync');
  }
  expectDisk(kernel);
  beginSync(kernel, path, disks.coveredBy(kernel.disk, number, { isStrict, isDataOnly }));
}

export function syncDisk(kernel: Kernel): void {
  collectStores(kernel);
  expectDisk(kernel);
  beginSync(kernel, '/', disks.coveredByAll(kernel.disk));
}

export class DiskFile extends BaseFile {
  readonly number: number;
  path: string;
  position = 0;
  /** It was made by `O_TMPFILE` without `O_EXCL`, so `linkat` may give it its first name. */
  isLinkable = false;
  /** Of a directory: its names when the listing began. */
  listing: readonly string[] | null = null;

  constructor({ openInodes }: Kernel, number: number, path: string, flags: number) {
    super(flags);
    this.number = number;
    this.path = path;
    openInodes.set(number, (openInodes.get(number) ?? 0) + 1);
  }
  inode({ disk }: Kernel): Inode {
    return disks.inodeOf(disk, this.number);
  }

  override read({ kernel }: Thread, length: number): Uint8Array {
    const bytes = this.readAt(kernel, this.position, length);
    this.position += bytes.length;
    return bytes;
  }
  readAt(kernel: Kernel, position: number, length: number): Buffer {
    collectStores(kernel);
    const inode = this.inode(kernel);
    if (inode.kind === 'directory') fail(E.ISDIR);
    const bytes = bytesOf(kernel, inode);
    if (position < bytes.size) this.expectAligned(position, length);
    // Disk faults do not affect the host's files.
    if (inode.shipped === null) expectDisk(kernel, this.number);
    this.noteAccess(kernel);
    const read = bytes.read(position, length);
    if (inode.shipped === null && read.length === bytes.size) {
      kernel.world.noteCall({ kind: 'read', path: this.path, data: disks.excerptOf(read) });
    }
    return read;
  }

  /** `relatime`, the default of mount(8). */
  noteAccess(kernel: Kernel): void {
    const [{ accessed, modified, changed }, now] = [this.inode(kernel), wallMs(kernel)];
    const isStale = accessed <= Math.max(modified, changed, now - DAY_MS) && accessed !== now;
    if (isStale && (this.flags & O.NOATIME) === 0)
      disks.updateInode(kernel.disk, this.number, { accessed: now });
  }

  override write({ kernel }: Thread, bytes: Buffer): number {
    const taken = this.writeAt(kernel, this.position, bytes);
    const isAppend = taken > 0 && (this.flags & O.APPEND) !== 0;
    this.position = isAppend ? this.content(kernel).size : this.position + taken;
    return taken;
  }

  /** How many of these bytes the disk has room for. */
  roomAt(kernel: Kernel, at: number, length: number): number {
    if (kernel.diskError !== 'ENOSPC' || this.inode(kernel).tmpfs) return length;
    const room = disks.roomAt(this.inode(kernel), this.content(kernel), at, length);
    kernel.world.hasDiskError ||= room < length;
    return room;
  }

  /** Returns how many bytes it has taken. */
  writeAt(kernel: Kernel, position: number, given: Buffer): number {
    const { length } = given;
    if (length === 0) return 0;
    expectDisk(kernel, this.number);
    const content = this.content(kernel);
    const at = (this.flags & O.APPEND) === 0 ? position : content.size;
    checkLimit('fileSize', at + length);
    this.expectAligned(at, length);
    const room = this.roomAt(kernel, at, length);
    const bytes =
      room === length
        ? given
        : given.subarray(0, partThatFits(kernel, this.path, [at, length], room) || fail(E.NOSPC));
    checkLimit('written', (kernel.bytesWritten += bytes.length));
    disks.record(kernel.disk, `write ${this.path} ${at}`, bytes);
    kernel.world.noteCall(disks.writeOf(this.path, bytes, at, content.size));
    changeFile(kernel, this.number, disks.withBytes(content, at, bytes), [at, at + bytes.length]);
    if ((this.flags & O.DSYNC) !== 0) syncFile(kernel, this, (this.flags & O.SYNC) !== O.SYNC);
    return bytes.length;
  }

  resize(kernel: Kernel, size: number): void {
    checkLimit('fileSize', size);
    const content = this.content(kernel);
    disks.record(kernel.disk, `truncate ${size}`);
    kernel.world.noteCall({ kind: 'truncate', path: this.path, size });
    if (size <= content.size) disks.unreserve(kernel.disk, this.number, size);
    const now = wallMs(kernel);
    if (size === content.size)
      disks.updateInode(kernel.disk, this.number, { modified: now, changed: now });
    else changeFile(kernel, this.number, disks.withSize(content, size), [size, Infinity]);
  }

  punchHole(kernel: Kernel, from: number, to: number): void {
    const content = disks.withHole(this.content(kernel), from, to);
    disks.record(kernel.disk, `hole ${this.path} ${from} ${to}`);
    disks.unreserve(kernel.disk, this.number, from, to);
    changeFile(kernel, this.number, content, [from, to]);
  }

  /** For a change: a file of the host is copied to the node's disk first. */
  content(kernel: Kernel): Content {
    collectStores(kernel);
    const inode = this.inode(kernel);
    if (inode.shipped === null) return inode.data.cached.content;
    const bytes = bytesOf(kernel, inode);
    checkLimit('written', (kernel.bytesWritten += bytes.size));
    const content = disks.contentOf(bytes.read(0, bytes.size));
    disks.updateInode(kernel.disk, this.number, { data: disks.cleanData(content), shipped: null });
    return content;
  }

  override status(kernel: Kernel): Status {
    return statusOf(kernel, this.inode(kernel));
  }
  /** POSIX: a process loses its locks on a file when it closes any descriptor of that file. */
  override get lockTarget(): number {
    return this.number;
  }
  override close(kernel: Kernel): void {
    const { openInodes } = kernel;
    const count = (openInodes.get(this.number) ?? 0) - 1;
    ensure(count >= 0, 'a file on the disk is closed only once');
    if (count > 0) openInodes.set(this.number, count);
    else openInodes.delete(this.number);
    dropIfUnused(kernel, this.number);
  }

  private expectAligned(position: number, length: number): void {
    if ((this.flags & O.DIRECT) !== 0 && (position % SECTOR !== 0 || length % SECTOR !== 0))
      fail(E.INVAL);
  }
}
