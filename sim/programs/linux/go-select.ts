/**
 * Makes a busy `select` of Go give way. Go draws an order of the cases each time, so the registers
 * never repeat, and the stepper's watch finds no loop. Instead each `select` is charged to the
 * thread's turn, which therefore ends in the same round on every host.
 */
import { ints, MAP, PAGE, PROT, words } from './abi.ts';
import { LOWEST } from './address-space.ts';
import { callNumber } from './call-names.ts';
import type { Elf } from './elf.ts';
import { hostBytes, hostEntry } from './files/host.ts';
import { goFunctionsIn } from './go-table.ts';
import type { Process } from './kernel.ts';

/**
 * What a call is charged, in nanoseconds: about its real time, so that work which passes many is
 * not slowed. The compiler uses the last two for one channel and `default`.
 */
const COSTS = new Map([
  ['runtime.selectgo', 100],
  ['runtime.selectnbrecv', 10],
  ['runtime.selectnbsend', 10],
]);

const code = (hex: string): Buffer => Buffer.from(hex, 'hex');
/** No value is passed to a function of Go in r12. */
const SET_R12 = code('49bc');
const SUBTRACT_AT_R12 = code('49812c24');
const LOAD_FROM_R12 = code('4d8b2424');
const SKIP_UNLESS_NEGATIVE = code('79');
const ILLEGAL = code('0f0b');
const JUMP = code('e9');
const JUMP_UNLESS_ABOVE = code('0f86');
/** A function first checks its stack: `lea r12, [rsp-N]`, or `cmp` and a short `jbe`. */
const PROLOGUE = /^(?:4c8da424.{8}|4c8d6424..|(?<compare>493b6610)76..)/;
const LONGEST_PROLOGUE = 8;
const MMAP = callNumber('mmap');
const MPROTECT = callNumber('mprotect');

/** A function whose first instructions are replaced by a jump. */
interface Hook {
  readonly start: number;
  readonly cost: number;
  /** The replaced instructions, without their branch. */
  readonly moved: Buffer;
  /** Where the function goes on, and where that branch leads, from `start`. */
  readonly next: number;
  readonly branch: number | null;
  readonly protection: number;
}

function hooksIn(path: string, { segments }: Elf): Hook[] {
  const file = hostBytes(path);
  const hooks: Hook[] = [];
  for (const { start, name } of goFunctionsIn(file)) {
    const cost = COSTS.get(name());
    if (cost === undefined) continue;
    const segment = segments.findLast(({ address }) => address <= start);
    if (segment === undefined || start >= segment.address + segment.fileSize) continue;
    const bytes = file.read(start - segment.address + segment.offset, LONGEST_PROLOGUE);
    const found = PROLOGUE.exec(bytes.toString('hex'));
    if (found === null) continue;
    const next = found[0].length / 2;
    const compare = found.groups?.compare;
    const branch = compare === undefined ? null : next + bytes.readInt8(next - 1);
    const moved = code(compare ?? found[0]);
    hooks.push({ start, cost, moved, next, branch, protection: segment.protection });
    if (hooks.length === COSTS.size) break;
  }
  return hooks;
}

/** Appends a relative jump to code that lies at `at`. */
function withJump(before: Buffer, at: number, jump: Buffer, target: number): Buffer {
  const end = at + before.length + jump.length + 4;
  return Buffer.concat([before, jump, ints(target - end)]);
}

/** The code, at `at`, that charges a call. At its illegal instruction the stepper ends the turn. */
function stubOf(hook: Hook, entry: number, at: number, budget: number): Buffer {
  const stop = Buffer.concat([SET_R12, words(entry), ILLEGAL]);
  // With the budget in a register, the watch cannot end the turn first, which depends on the host.
  const charge = [SET_R12, words(budget), SUBTRACT_AT_R12, ints(hook.cost), LOAD_FROM_R12];
  const check = [SKIP_UNLESS_NEGATIVE, Buffer.of(stop.length), stop];
  let stub: Buffer = Buffer.concat([...charge, ...check, hook.moved]);
  if (hook.branch !== null) stub = withJump(stub, at, JUMP_UNLESS_ABOVE, entry + hook.branch);
  return withJump(stub, at, JUMP, entry + hook.next);
}

/** By the entry of a host file. */
const known = new WeakMap<object, Hook[]>();

/** Call it when an executable has been mapped. The stubs lie in the page below it. */
export function chargeSelects({ memory, imageBase }: Process, path: string, elf: Elf): void {
  const file = hostEntry(path);
  if (file === null) return;
  const hooks = known.get(file) ?? hooksIn(path, elf);
  known.set(file, hooks);
  const first = imageBase + (elf.segments[0]?.address ?? 0);
  const page = first - (first % PAGE) - PAGE;
  if (hooks.length === 0 || page < LOWEST) return;
  const flags = MAP.PRIVATE | MAP.FIXED | MAP.ANONYMOUS;
  memory.callLater(MMAP, page, PAGE, PROT.READ | PROT.WRITE, flags, -1, 0);
  let at = page;
  for (const hook of hooks) {
    const entry = imageBase + hook.start;
    const stub = stubOf(hook, entry, at, memory.layout.selectBudget);
    memory.write(at, stub);
    memory.patch(entry, withJump(Buffer.alloc(0), entry, JUMP, at), hook.protection);
    at += stub.length;
  }
  memory.callLater(MPROTECT, page, PAGE, PROT.READ | PROT.EXEC);
}
