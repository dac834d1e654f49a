/** An open file or directory of the node's file system. */
import { disks, type Content, type Inode } from '../../node/index.ts';
import { E, O } from '../abi.ts';
import { fail, notModelled } from '../errors.ts';
import type { Kernel, Status, Thread } from '../kernel.ts';
import { checkLimit } from '../limits.ts';
import { BaseFile } from './open-file.ts';
import { bytesOf, expectSpace, statusOf, steadyMs, wallMs } from './tree.ts';

export class DiskFile extends BaseFile {
  readonly number: number;
  path: string;
  position = 0;
  /** Of a directory: its names when the listing began. */
  listing: readonly string[] | null = null;
  /** The lock of `flock`. */
  lock: 'shared' | 'exclusive' | null = null;
  /** The process that has taken a lock of `fcntl` through it. */
  lockedBy: number | null = null;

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
    const inode = this.inode(kernel);
    if (inode.kind === 'directory') fail(E.ISDIR);
    this.expectUnmapped(kernel, position, position + length);
    // Disk faults do not affect the host's files.
    if (kernel.diskError === 'EIO' && inode.shipped === null) fail(E.IO);
    return bytesOf(kernel, inode).read(position, length);
  }

  override write({ kernel }: Thread, bytes: Buffer): number {
    this.position = this.writeAt(kernel, this.position, bytes);
    return bytes.length;
  }
  /** Returns the position after the bytes. */
  writeAt(kernel: Kernel, position: number, bytes: Buffer): number {
    if (bytes.length === 0) return position;
    expectSpace(kernel);
    const content = this.content(kernel);
    const at = (this.flags & O.APPEND) === 0 ? position : content.size;
    checkLimit('fileSize', at + bytes.length);
    this.expectUnmapped(kernel, at, at + bytes.length);
    checkLimit('written', (kernel.bytesWritten += bytes.length));
    disks.record(kernel.disk, `write ${this.path} ${at}`, bytes);
    this.replace(kernel, content, disks.withBytes(content, at, bytes));
    if ((this.flags & O.DSYNC) !== 0) this.sync(kernel, true);
    return at + bytes.length;
  }

  resize(kernel: Kernel, size: number): void {
    checkLimit('fileSize', size);
    this.expectUnmapped(kernel, size, Infinity);
    const content = this.content(kernel);
    disks.record(kernel.disk, `truncate ${size}`);
    if (size !== content.size) this.replace(kernel, content, disks.withSize(content, size));
  }

  /** The thread continues at once. The engine holds back the node's output until the sync ends. */
  sync(kernel: Kernel, isDataOnly: boolean): void {
    const isStrict = kernel.options.harsh?.strict_sync !== undefined;
    if (isStrict && kernel.diskError === 'EIO') {
      const data = disks.withFailedSync(
        disks.writtenBack(this.inode(kernel).data, steadyMs(kernel)),
      );
      disks.updateInode(kernel.disk, this.number, { data });
      disks.record(kernel.disk, 'failed sync');
    }
    expectSpace(kernel);
    new disks.Syncs(kernel).begin(this.number, { isStrict, isDataOnly }, null);
  }

  override status(kernel: Kernel): Status {
    return statusOf(this.inode(kernel));
  }
  /** A file without a name exists until it is no longer open. */
  override close(kernel: Kernel): void {
    const { openInodes, disk } = kernel;
    if (this.lock !== null) kernel.hasChanged = true;
    const count = (openInodes.get(this.number) ?? 1) - 1;
    if (count > 0) openInodes.set(this.number, count);
    else openInodes.delete(this.number);
    if (count === 0 && this.inode(kernel).links === 0) disks.dropInode(disk, this.number);
  }

  private expectUnmapped({ mappedParts }: Kernel, from: number, to: number): void {
    if (mappedParts.some((part) => part.inode === this.number && part.from < to && from < part.to))
      notModelled(`using the file ${this.path} beside a shared mapping of it`);
  }
  private content(kernel: Kernel): Content {
    const inode = this.inode(kernel);
    if (inode.shipped === null) return inode.data.cached.content;
    const bytes = bytesOf(kernel, inode);
    checkLimit('fileSize', bytes.size);
    return disks.contentOf(bytes.read(0, bytes.size));
  }
  private replace(kernel: Kernel, before: Content, after: Content): void {
    const inode = this.inode(kernel);
    const old = inode.shipped === null ? inode.data : disks.cleanData(before);
    const [data, time] = [disks.withContent(old, after, steadyMs(kernel)), wallMs(kernel)];
    disks.updateInode(kernel.disk, this.number, {
      data,
      shipped: null,
      modified: time,
      changed: time,
    });
  }
}
