/** The machine under both runtimes: processes, TCP, names and the disk. */
export { bytesOf, type Content } from './disk/content.ts';
export type { Disk, Inode } from './disk/disk.ts';
export { withLayout, type Placed } from './disk/layout.ts';
export { diskAtStart, withoutDiskBehaviours, losePower } from './disk/machine.ts';
export * as disks from './disk/operations.ts';
export { filesOf, StoredDisk } from './disk/stored.ts';
export { syncAll } from './disk/sync.ts';
export { Harsh, planFor, type HostPlan } from './harsh.ts';
export * as tcp from './net/index.ts';
export type { Forwarded, Hosts } from './net/names.ts';
export { Operations, type Report, type Note } from './operations.ts';
export { HEALTH, needsReset, PROBE } from './part.ts';
export type { Datagram, End, Item, Segment, Syn } from './part.ts';
export type { Divergence, Executable, Process, ProcessOptions } from './process.ts';
export { BundleError } from './process.ts';
export { momentOf, NO_REQUESTS, Outputs } from './tick.ts';
export type { Act, Input, Moment, NameOf, Request } from './tick.ts';
