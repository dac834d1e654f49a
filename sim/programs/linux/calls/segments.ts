/** System V shared memory. As in Linux, a segment is a file without a name, in memory. */
import { disks } from '../../machine/index.ts';
import { E, ints, IPC, PAGE, PROT, roundUp, USER, words } from '../abi.ts';
import { fail, refuse, refuseFlags } from '../errors.ts';
import { createIn, dropIfUnused, find, setContent } from '../files/tree.ts';
import { give, type Calls, type Kernel, type Thread } from '../kernel.ts';
import { mapShared, unmap } from './memory.ts';

type Segment = Kernel['segments'][number];

const SHM = { DEST: 0o1000, HUGETLB: 0o4000, RDONLY: 0o1_0000, RND: 0o2_0000 };
const PERMISSIONS = 0o777;
const LARGEST_SEGMENT = 0x10_0000_0000;

function attachmentsOf({ processes }: Kernel, { inode }: Segment): number {
  return processes.flatMap(({ mappings }) => mappings).filter((one) => one.inode === inode).length;
}

/** A segment that was removed exists until its last process detaches. */
function segmentOf(kernel: Kernel, id: number): Segment {
  const segment = kernel.segments[id | 0] ?? fail(E.INVAL);
  return segment.isRemoved && attachmentsOf(kernel, segment) === 0 ? fail(E.INVAL) : segment;
}

function createSegment(thread: Thread, key: number, size: number, mode: number): number {
  const { kernel, process } = thread;
  const inode = createIn(kernel, find(kernel, '/dev/shm').inode.number, 'file', { mode });
  const lastByte = roundUp(size, PAGE) - 1;
  setContent(kernel, inode, disks.withBytes(disks.NO_CONTENT, lastByte, Buffer.alloc(1)));
  kernel.openInodes.set(inode, 1);
  kernel.segments.push({ key, size, mode, inode, creator: process.pid, isRemoved: false });
  return kernel.segments.length - 1;
}

/** `struct shmid_ds` */
function statusOf(kernel: Kernel, segment: Segment): Buffer {
  const { key, mode, size, creator, isRemoved } = segment;
  return Buffer.concat([
    ints(key, USER, USER, USER, USER, isRemoved ? mode | SHM.DEST : mode),
    words(0, 0, 0, size, 0, 0, 0),
    ints(creator, 0),
    words(attachmentsOf(kernel, segment), 0, 0),
  ]);
}

export const segmentCalls = {
  shmget(thread, given, size, flags) {
    const { segments } = thread.kernel;
    const key = given | 0;
    if (key !== IPC.PRIVATE) {
      const found = segments.find((one) => one.key === key);
      if (found !== undefined) {
        if ((flags & IPC.CREAT) !== 0 && (flags & IPC.EXCL) !== 0) return E.EXIST;
        return size < 0 || size > found.size ? E.INVAL : segments.indexOf(found);
      }
      if ((flags & IPC.CREAT) === 0) return E.NOENT;
    }
    if (size <= 0) return E.INVAL;
    // The machine has set no huge pages aside.
    if (size > LARGEST_SEGMENT || (flags & SHM.HUGETLB) !== 0) return E.NOMEM;
    return createSegment(thread, key, size, flags & PERMISSIONS);
  },
  shmat(thread, id, address, flags) {
    const { inode, size } = segmentOf(thread.kernel, id);
    refuseFlags('shmat', flags, SHM.RDONLY | SHM.RND);
    if (address !== 0) refuse('shmat at a given address', E.INVAL);
    const mayWrite = (flags & SHM.RDONLY) === 0;
    const protection = mayWrite ? PROT.READ | PROT.WRITE : PROT.READ;
    const path = `/SYSV${id | 0}`;
    const wanted = { inode, path, from: 0, to: 0, offset: 0, protection, mayWrite };
    return mapShared(thread, wanted, [0, size, protection, 0, 0]);
  },
  shmdt(thread, address) {
    const { kernel, process } = thread;
    const parts = process.mappings.filter(
      ({ from, offset, inode }) =>
        from - offset === address && kernel.segments.some((one) => one.inode === inode),
    );
    for (const { from, to } of parts) unmap(thread, from, to - from);
    return parts.length === 0 ? E.INVAL : 0;
  },
  shmctl(thread, id, given, status) {
    const { kernel } = thread;
    const command = given | 0;
    if (command !== IPC.STAT && command !== IPC.RMID)
      refuse(`command ${command} of the system call shmctl`, E.INVAL);
    const segment = segmentOf(kernel, id);
    if (command === IPC.STAT)
      return status === 0 ? E.FAULT : give(thread, status, statusOf(kernel, segment));
    segment.key = IPC.PRIVATE;
    segment.isRemoved = true;
    kernel.openInodes.delete(segment.inode);
    dropIfUnused(kernel, segment.inode);
    return 0;
  },
} satisfies Calls;
