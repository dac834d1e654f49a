/** The kernel's asynchronous I/O. A request is done at once, and completes when its sync ends. */
import { E, O, wordAt, words } from '../abi.ts';
import { CallError, expectModelled, fail, notModelled } from '../errors.ts';
import { DiskFile, syncFile } from '../files/disk-file.ts';
import { fileOf } from '../files/open-file.ts';
import { give, wait, type Calls, type Kernel, type Process, type Thread } from '../kernel.ts';
import { EventFile } from './counters.ts';
import { fileFor, gather, lengthOf, readParts, scatter, type Parts } from './descriptors.ts';
import { memoryCalls } from './memory.ts';
import { readDuration } from './time.ts';

type Context = NonNullable<Kernel['aio']>[number];

const COMMAND = { FDSYNC: 3, POLL: 5, PREADV: 7 };
const KINDS = ['read', 'write', 'sync', 'sync', null, null, null, 'read', 'write'] as const;
const RWF = { HIPRI: 1, DSYNC: 2, SYNC: 4, NOWAIT: 8 };
const [HAS_EVENTFD, MOST_EVENTS, PAGE, READ_WRITE, PRIVATE_ZEROS] = [1, 65_536, 4096, 3, 0x22];

/** A `struct iocb`. */
export function requestAt({ memory }: Process, address: number) {
  const bytes = Buffer.from(memory.read(address, 64));
  const command = bytes.readUInt16LE(16);
  return {
    data: bytes.subarray(0, 8),
    transferFlags: bytes.readInt32LE(12),
    command,
    kind: KINDS[command] ?? null,
    descriptor: bytes.readInt32LE(20),
    buffer: wordAt(bytes, 24),
    length: wordAt(bytes, 32),
    position: wordAt(bytes, 40),
    reserved: wordAt(bytes, 48),
    flags: bytes.readInt32LE(56),
    eventfd: bytes.readInt32LE(60),
  };
}
type Request = ReturnType<typeof requestAt>;

/** A class, because a snapshot cannot copy a closure. */
class Completion {
  private readonly context: Context;
  private readonly event: Buffer;
  private readonly counter: EventFile | null;

  constructor(context: Context, event: Buffer, counter: EventFile | null) {
    [this.context, this.event, this.counter] = [context, event, counter];
    context.inFlight++;
  }
  post(kernel: Kernel): void {
    this.context.inFlight--;
    this.context.events.push(this.event);
    this.counter?.write({ kernel }, words(1));
    kernel.hasChanged = true;
  }
}

const contextOf = ({ kernel, process }: Thread, id: number): Context =>
  kernel.aio?.findLast((one) => one.id === id && one.pid === process.pid) ?? fail(E.INVAL);

/** Returns the result of the request's event. */
function perform(thread: Thread, file: DiskFile, request: Request, parts: Parts): number {
  const [{ kernel }, { kind, command, position, transferFlags: flags }] = [thread, request];
  if (kind === 'read')
    return scatter(thread, parts, file.readAt(kernel, position, lengthOf(parts)));
  if (kind === 'sync') {
    syncFile(kernel, file, command === COMMAND.FDSYNC);
    return 0;
  }
  if ((flags & RWF.NOWAIT) !== 0) {
    if ((file.flags & O.DIRECT) === 0) notModelled('RWF_NOWAIT for a write without O_DIRECT');
    if (position + lengthOf(parts) > file.content(kernel).size) return E.AGAIN;
  }
  const taken = file.writeAt(kernel, position, gather(thread, parts));
  if ((flags & (RWF.DSYNC | RWF.SYNC)) !== 0) syncFile(kernel, file, (flags & RWF.SYNC) === 0);
  return taken;
}

function resultOf(call: () => number): number {
  try {
    return call();
  } catch (error) {
    if (error instanceof CallError) return error.result;
    throw error;
  }
}

function submit(thread: Thread, context: Context, address: number): number {
  const { kernel, process } = thread;
  const request = requestAt(process, address);
  const { kind, command, descriptor, buffer, length, position, flags, transferFlags } = request;
  if (request.reserved !== 0 || length < 0) return E.INVAL;
  const file =
    kind === 'read' || kind === 'write'
      ? fileFor(thread, descriptor, kind)
      : fileOf(thread, descriptor);
  expectModelled('io_submit', flags, HAS_EVENTFD);
  expectModelled('io_submit', transferFlags, RWF.HIPRI | RWF.DSYNC | RWF.SYNC | RWF.NOWAIT);
  const counter = flags === 0 ? null : fileOf(thread, request.eventfd);
  if (counter !== null && !(counter instanceof EventFile)) return E.INVAL;
  if (command === COMMAND.POLL || !(file instanceof DiskFile))
    notModelled('io_submit for anything but reads, writes and syncs of files');
  if (kind === null || position < 0) return E.INVAL;
  if (kind === 'sync' && [buffer, length, position, transferFlags].some(Boolean)) return E.INVAL;
  const parts: Parts =
    command >= COMMAND.PREADV ? readParts(thread, buffer, length) : [[buffer, length]];
  const count = kernel.syncs.length;
  const result = resultOf(() => perform(thread, file, request, parts));
  const event = Buffer.concat([request.data, words(address, result, 0)]);
  const completion = new Completion(context, event, counter);
  const sync = kernel.syncs.length > count && kernel.syncs.at(-1);
  if (sync) sync.completion = completion;
  else completion.post(kernel);
  return 0;
}

export const aioCalls = {
  io_setup(thread, count, to) {
    const { kernel, process } = thread;
    if (process.memory.readWord(to) !== 0 || (count | 0) <= 0) return E.INVAL;
    if ((count | 0) > MOST_EVENTS) return E.AGAIN;
    // The id is the address of a ring. libaio finds no magic number there, and asks the kernel.
    const id = memoryCalls.mmap(thread, 0, PAGE, READ_WRITE, PRIVATE_ZEROS, -1, 0);
    if (id < 0) return id;
    (kernel.aio ??= []).push({ id, pid: process.pid, inFlight: 0, events: [] });
    return give(thread, to, words(id));
  },
  io_submit(thread, id, count, list) {
    const context = contextOf(thread, id);
    for (let i = 0; i < count; i++) {
      const { memory } = thread.process;
      const result = resultOf(() => submit(thread, context, memory.readWord(list + 8 * i)));
      if (result < 0) return i || result;
    }
    return count < 0 ? E.INVAL : count;
  },
  io_getevents(thread, id, least, most, to, timeout) {
    const { events } = contextOf(thread, id);
    if (least < 0 || least > most) return E.INVAL;
    const waited =
      events.length < least ? wait(thread, 'change', readDuration(thread, timeout)) : 0;
    const count = Math.min(events.length, most);
    if (waited !== 0 || count === 0) return waited;
    // A write to a bad address fails only later, when the events would be lost.
    thread.process.memory.read(to, 1);
    return give(thread, to, Buffer.concat(events.splice(0, count)), count);
  },
  io_destroy(thread, id) {
    const [{ kernel }, context] = [thread, contextOf(thread, id)];
    if (context.inFlight > 0) return wait(thread, 'change');
    kernel.aio?.splice(kernel.aio.indexOf(context), 1);
    kernel.hasChanged = true;
    return memoryCalls.munmap(thread, id, PAGE);
  },
} satisfies Calls;
