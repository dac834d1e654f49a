/** What `execve` does to the memory and the registers of a process. */
import { E, MAP, PAGE, PROT, roundUp, USER, words } from './abi.ts';
import { HEAP, HEAP_SIZE, LOWEST, MAPPINGS, reserve } from './address-space.ts';
import { STACK_SIZE, STACK_TOP, STEPPER_BASE, VDSO } from './address-space.ts';
import { callNumber } from './call-names.ts';
import { PROGRAM_HEADER_SIZE, type Elf } from './elf.ts';
import { notModelled } from './errors.ts';
import { chargeSelects } from './go-select.ts';
import { randomBytes, setRegisters, type Process, type Thread } from './kernel.ts';
import { trapRandomDevice } from './random-device.ts';
import { REG } from './stepper.ts';
import { vdsoImage } from './vdso.ts';
import { encodeText } from './text.ts';

/** An executable on the host. */
export interface Image {
  readonly path: string;
  readonly elf: Elf;
}

export interface Invocation {
  /** The path that was given to `execve`. */
  readonly name: string;
  readonly args: readonly string[];
  readonly env: readonly string[];
}

const [MMAP, MUNMAP] = [callNumber('mmap'), callNumber('munmap')];
const ZEROED = MAP.PRIVATE | MAP.FIXED | MAP.ANONYMOUS | MAP.NORESERVE;
const HUGE_PAGE = 2 * 1024 * 1024;
export const INITIAL_FLAGS = 0x202;
/** The keys of the auxiliary vector. */
// prettier-ignore
const AUX = {
  PHDR: 3, PHENT: 4, PHNUM: 5, PAGESZ: 6, BASE: 7, ENTRY: 9, UID: 11, EUID: 12, GID: 13, EGID: 14,
  PLATFORM: 15, CLKTCK: 17, SECURE: 23, RANDOM: 25, EXECFN: 31, VDSO: 33,
};

export function load(thread: Thread, program: Image, linker: Image | null, call: Invocation): void {
  const { process } = thread;
  const { memory } = process;
  const mapZeros = (address: number, size: number) =>
    memory.callLater(MMAP, address, size, PROT.READ | PROT.WRITE, ZEROED, -1, 0);
  memory.callLater(MUNMAP, LOWEST, STEPPER_BASE - LOWEST);
  process.nextMapping = MAPPINGS;
  process.heapEnd = HEAP;
  mapZeros(HEAP, HEAP_SIZE);
  mapZeros(STACK_TOP - STACK_SIZE, STACK_SIZE);
  mapZeros(VDSO, PAGE);
  memory.write(VDSO, vdsoImage(memory.layout.clocks));
  const base = mapImage(process, program);
  process.imageBase = base;
  process.image = program.path;
  process.hasTraps = undefined;
  chargeSelects(process, program.path, program.elf);
  const code = program.elf.segments.filter(({ protection }) => (protection & PROT.EXEC) !== 0);
  const [from, { address = 0, size = 0 } = {}] = [code[0]?.address ?? 0, code.at(-1)];
  const isTested = thread.kernel.options.isStandIn !== true;
  memory.setCode(base + from - (from % PAGE), base + address + size, isTested);
  const linkerBase = linker === null ? 0 : mapImage(process, linker);
  const { entry, headers, headerCount } = program.elf;
  const rsp = buildStack(thread, call, [
    [AUX.PHDR, base + headers],
    [AUX.PHNUM, headerCount],
    [AUX.BASE, linkerBase],
    [AUX.ENTRY, base + entry],
  ]);
  const rip = linker === null ? base + entry : linkerBase + linker.elf.entry;
  memory.write(thread.registers, Buffer.alloc(REG.flags));
  setRegisters(thread, { rsp, rip, flags: INITIAL_FLAGS, threadPointer: 0 });
}

/** Returns the address that is added to those in the file. */
function mapImage(process: Process, { path, elf }: Image): number {
  const { memory } = process;
  const extent = Math.max(...elf.segments.map(({ address, size }) => address + size));
  const base = elf.isMovable ? reserve(process, extent, HUGE_PAGE) : 0;
  memory.withHostFile(path, (map) => {
    for (const { protection, offset, address, fileSize, size } of elf.segments) {
      const [start, lead] = [base + address, address % PAGE];
      const fileEnd = fileSize === 0 ? start - lead : roundUp(start + fileSize, PAGE);
      if (fileSize > 0) {
        const flags = MAP.PRIVATE | MAP.FIXED;
        const result = map(start - lead, lead + fileSize, protection, flags, offset - lead);
        const why = result === E.PERM ? 'its folder is mounted noexec' : `error ${-result}`;
        if (result < 0) notModelled(`the executable ${path}, which cannot be mapped (${why})`);
        trapRandomDevice(process, { path, from: start, to: start + fileSize, offset, protection });
        if (size > fileSize)
          memory.write(start + fileSize, Buffer.alloc(fileEnd - start - fileSize));
      }
      const rest = roundUp(start + size, PAGE) - fileEnd;
      if (rest > 0) memory.callLater(MMAP, fileEnd, rest, protection, ZEROED, -1, 0);
    }
  });
  return base;
}

/** Returns the stack pointer. */
function buildStack({ process, kernel }: Thread, call: Invocation, ofImage: number[][]): number {
  let top = STACK_TOP - 16;
  const push = (bytes: Buffer) => {
    top -= bytes.length;
    process.memory.write(top, bytes);
    return top;
  };
  const pushText = (text: string) => push(encodeText(`${text}\0`));
  const pushAll = (texts: readonly string[]) => texts.toReversed().map(pushText).reverse();
  const [name, env, args] = [pushText(call.name), pushAll(call.env), pushAll(call.args)];
  process.strings = { args: top, env: env[0] ?? name, end: name };
  const auxiliary = [
    ...ofImage,
    ...[AUX.UID, AUX.EUID, AUX.GID, AUX.EGID].map((key) => [key, USER]),
    [AUX.PHENT, PROGRAM_HEADER_SIZE],
    [AUX.PAGESZ, PAGE],
    [AUX.PLATFORM, pushText('x86_64')],
    [AUX.CLKTCK, 100],
    [AUX.SECURE, 0],
    [AUX.RANDOM, push(randomBytes(kernel, 16))],
    [AUX.EXECFN, name],
    [AUX.VDSO, VDSO],
  ];
  const table = words(args.length, ...args, 0, ...env, 0, ...auxiliary.flat(), 0, 0);
  top -= (top - table.length) % 16;
  return push(table);
}
