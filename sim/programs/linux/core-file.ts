/** Writes a process as an ELF core file, which gdb and Delve open. See core(5) and elf(5). */
import { closeSync, ftruncateSync, openSync, readFileSync, writeSync } from 'node:fs';
import { basename, dirname } from 'node:path';
import { PAGE, roundUp, words } from './abi.ts';
import { HEAP, MAPPINGS, STEPPER_BASE } from './address-space.ts';
import { PROGRAM_HEADER_SIZE, readElf } from './elf.ts';
import { CallError } from './errors.ts';
import { hostBytes } from './files/host.ts';
import { pathOn } from './files/places.ts';
import { find } from './files/tree.ts';
import { threadsOf, type Kernel, type Process, type Thread } from './kernel.ts';
import { REG } from './stepper.ts';

/** What a debugger needs besides the file. The paths are the host's. */
export interface Core {
  readonly executable: string;
  readonly isGo: boolean;
  /** The folders of the project's shared libraries, which the node knows by other paths. */
  readonly libraries: readonly string[];
}

/** The registers as a signal saves them, and as `user_regs_struct` has them. */
const SAVED = 'r8 r9 r10 r11 r12 r13 r14 r15 di si bp bx dx ax cx sp ip flags'.split(' ');
const IN_CORE = 'r15 r14 r13 r12 bp bx r11 r10 r9 r8 ax cx dx si di call ip cs flags sp ss fs';
const FIXED: Readonly<Record<string, number>> = { call: -1, cs: 0x33, ss: 0x2b };
const NOTE = { STATUS: 1, FLOATS: 2, PROCESS: 3, AUXILIARY: 6 };
const [LOAD, NOTES, HEADER_SIZE, FLOATS_SIZE] = [1, 4, 64, 512];
const ZEROS = Buffer.alloc(8 * PAGE);

interface Region {
  readonly from: number;
  readonly size: number;
  readonly flags: number;
  readonly file: string;
  readonly isUntouched: boolean;
}

const ints = (...values: number[]) => Buffer.from(Uint32Array.from(values).buffer);
const shorts = (...values: number[]) => Buffer.from(Uint16Array.from(values).buffer);
const note = (type: number, ...parts: Buffer[]) => {
  const body = Buffer.concat(parts);
  return Buffer.concat([ints(5, body.length, type), Buffer.from('CORE\0\0\0\0'), body]);
};

function threadNotes({ id, process, registers }: Thread, signal: number): Buffer[] {
  const saved = process.memory.read(registers, REG.fpu + FLOATS_SIZE);
  const values = IN_CORE.split(' ').map((name) => {
    const at = name === 'fs' ? REG.threadPointer : 8 * SAVED.indexOf(name);
    return at < 0 ? words(FIXED[name] as number) : saved.subarray(at, at + 8);
  });
  const head = Buffer.concat([ints(signal, 0, 0, signal), words(0, 0), ints(id)], 112);
  return [
    note(NOTE.STATUS, Buffer.concat([head, ...values], 336)),
    note(NOTE.FLOATS, saved.subarray(REG.fpu)),
  ];
}

/** The auxiliary vector tells a debugger how to find the executable and its libraries. */
function processNotes({ pid, imageBase, memory, strings }: Process, executable: string): Buffer[] {
  const info = Buffer.alloc(136);
  info.writeInt32LE(pid, 24);
  info.write(basename(executable), 40, 15);
  const args = memory.read(strings.args, strings.env - strings.args).toString();
  info.write(args.replaceAll('\0', ' ').trimEnd(), 56, 79);
  const elf = readElf(hostBytes(executable));
  if ('problem' in elf) return [note(NOTE.PROCESS, info)];
  const [PHDR, PHENT, PHNUM, ENTRY] = [3, 4, 5, 9];
  const table = words(PHDR, imageBase + elf.headers, PHENT, PROGRAM_HEADER_SIZE);
  const rest = words(PHNUM, elf.headerCount, ENTRY, imageBase + elf.entry, 0, 0);
  return [note(NOTE.PROCESS, info), note(NOTE.AUXILIARY, table, rest)];
}

function regionsOf({ memory, heapEnd }: Process): Region[] {
  const entries = readFileSync(`/proc/${memory.pid}/smaps`, 'utf8').split(/^(?=[\da-f]+-)/m);
  return entries.flatMap((entry) => {
    const [, start, end = '', access = '', file = ''] =
      /^(\w+)-(\w+) (r...)(?: \S+){3} *(.*)/.exec(entry) ?? [];
    if (start === undefined) return [];
    const flags = 4 + (access.includes('w') ? 2 : 0) + (access.includes('x') ? 1 : 0);
    const isUntouched = file === '' && !/^(?:Rss|Swap): +[1-9]/m.test(entry);
    // The gigabytes that are reserved for `brk` are left out, and so is the stepper.
    const wanted = [
      [0, roundUp(Math.max(heapEnd, HEAP), PAGE)],
      [MAPPINGS, STEPPER_BASE],
    ] as const;
    return wanted.flatMap(([least, most]) => {
      const from = Math.max(Number.parseInt(start, 16), least);
      const size = Math.min(Number.parseInt(end, 16), most) - from;
      return size > 0 ? [{ from, size, flags, file, isUntouched }] : [];
    });
  });
}

/** Zeros stay holes in the file. */
function copy({ memory }: Process, { from, size }: Region, descriptor: number, offset: number) {
  for (let done = 0, step = ZEROS.length; done < size;) {
    try {
      const bytes = memory.read(from + done, Math.min(step, size - done));
      if (!bytes.equals(ZEROS)) writeSync(descriptor, bytes, 0, bytes.length, offset + done);
      done += step;
    } catch (error) {
      // A mapping may be longer than its file.
      if (!(error instanceof CallError)) throw error;
      if (step === PAGE) return;
      step = PAGE;
    }
  }
}

/** `signal`: the one that ends the process, or 0. */
export function writeCore(kernel: Kernel, process: Process, signal: number, path: string): Core {
  const executable = find(kernel, process.executable).inode.shipped ?? process.executable;
  // A debugger begins in the first thread.
  const rank = (thread: Thread) => Number(thread !== kernel.running);
  const threads = threadsOf(kernel, process).toSorted((a, b) => rank(a) - rank(b));
  const notes = Buffer.concat([
    ...processNotes(process, executable),
    ...threads.flatMap((thread) => threadNotes(thread, signal)),
  ]);
  const regions = regionsOf(process);
  const notesAt = HEADER_SIZE + PROGRAM_HEADER_SIZE * (regions.length + 1);
  const [CORE, X64] = [4, 62];
  const headers = [
    Buffer.concat([Buffer.from('\u007FELF'), Buffer.of(2, 1, 1)], 16),
    shorts(CORE, X64, 1, 0),
    words(0, HEADER_SIZE, 0),
    shorts(0, 0, HEADER_SIZE, PROGRAM_HEADER_SIZE, regions.length + 1, 0, 0, 0),
    ints(NOTES, 0),
    words(notesAt, 0, 0, notes.length, 0, 4),
  ];
  const descriptor = openSync(path, 'w', 0o600);
  try {
    let offset = roundUp(notesAt + notes.length, PAGE);
    for (const region of regions) {
      const { from, size, flags } = region;
      headers.push(ints(LOAD, flags), words(offset, from, 0, size, size, PAGE));
      if (!region.isUntouched) copy(process, region, descriptor, offset);
      offset += size;
    }
    writeSync(descriptor, Buffer.concat([...headers, notes]));
    ftruncateSync(descriptor, offset);
  } finally {
    closeSync(descriptor);
  }
  const libraries = regions
    .filter(({ file, flags }) => flags & 1 && file !== executable)
    .flatMap(({ file }) => (pathOn(kernel.disk, file) === file ? [] : dirname(file)));
  const isGo = readFileSync(executable).includes('.go.buildinfo');
  return { executable, isGo, libraries: [...new Set(libraries)] };
}
