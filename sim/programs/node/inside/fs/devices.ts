/** The character devices of `/dev`, and the standard descriptors. They are not on the disk. */
import { inodeOf, ROOT, type Inode } from '../../../machine/disk/disk.ts';
import { running } from '../../runtime.ts';

export interface Device {
  /** Fills the buffer and returns the number of bytes. */
  read(bytes: Buffer): number;
  write(bytes: Buffer): void;
}

const nothing: Device = { read: () => 0, write() {} };
const output = (name: 'stdout' | 'stderr'): Device => ({
  ...nothing,
  write: (bytes) => void (running().own.process[name] as NodeJS.WriteStream).write(bytes),
});
const random: Device = {
  ...nothing,
  read(bytes) {
    for (let i = 0; i < bytes.length; i++) bytes[i] = running().random32();
    return bytes.length;
  },
};

/** By path or by descriptor. */
export const devices: ReadonlyMap<string | number, Device> = new Map<string | number, Device>([
  ['/dev/null', nothing],
  ['/dev/zero', { ...nothing, read: (bytes) => bytes.fill(0).length }],
  ['/dev/random', random],
  ['/dev/urandom', random],
  ['/dev/stdout', output('stdout')],
  ['/dev/stderr', output('stderr')],
  [1, output('stdout')],
  [2, output('stderr')],
]);

/** The attributes of a device. No inode on the disk has the number 0. */
export function deviceInode(): Inode {
  return {
    ...inodeOf(running().disk, ROOT),
    number: 0,
    kind: 'file',
    shipped: null,
    mode: 0o20666,
  };
}
