/**
 * Makes `std::random_device` of libstdc++ follow the seed. It executes `rdrand` or `rdseed`, which
 * cannot be made to fault. So each is turned into an illegal instruction when its code is mapped.
 */
import { finish, mix } from '../../engine/index.ts';
import { PROT, SIG } from './abi.ts';
import { hostBytes, hostEntry } from './files/host.ts';
import { setRegisters, type Mapping, type Process, type Thread } from './kernel.ts';
import { REG } from './stepper.ts';

/** Both instructions are these bytes and an operand byte, which tells them apart. */
const RANDOM = Buffer.of(0x0f, 0xc7);
/** `ud1`, which takes the same operand byte. */
const ILLEGAL = Buffer.of(0x0f, 0xb9);
const LENGTH = 3;
const FIRST_OPERAND = 0xf0;
/** By their number in an operand byte. With others, the bytes are common in addresses. */
const REGISTERS = ['rax', 'rcx', 'rdx'] as const;
const STORE = 0x89;
/** `jb`, `jae`, `cmovb` or `setb` within a few bytes, in hexadecimal. */
const TESTS_CARRY = /^(?:..){2,16}(?:7[23]|0f(?:8[23]|42|92))/;
const FOLLOWING_BYTES = 18;
/** A part of the class's error messages, which a stripped file has too. */
const MARK = 'random_device::random_device';
const ARITHMETIC_FLAGS = 0x8d5;
const CARRY = 1;

function registerOf(operand = 0): (typeof REGISTERS)[number] | undefined {
  return operand >= FIRST_OPERAND ? REGISTERS[operand & 7] : undefined;
}

/**
 * Three bytes alone may be data, or a part of another instruction. The compiler follows the real
 * ones with a store of their register, and with a test of the carry flag.
 */
function isDraw(code: Buffer): boolean {
  const [operand = 0, next, nextOperand = 0] = code.subarray(RANDOM.length);
  if (registerOf(operand) === undefined) return false;
  if (next !== STORE || ((nextOperand >> 3) & 7) !== (operand & 7)) return false;
  return TESTS_CARRY.test(code.toString('hex', LENGTH, LENGTH + FOLLOWING_BYTES));
}

function findDraws(path: string, offset: number, length: number): number[] {
  const file = hostBytes(path);
  const code = file.read(offset, length);
  const found: number[] = [];
  for (let at = code.indexOf(RANDOM); at >= 0; at = code.indexOf(RANDOM, at + 1)) {
    if (isDraw(code.subarray(at))) found.push(at);
  }
  return found.length > 0 && file.read(0, file.size).includes(MARK) ? found : [];
}

/** By the entry of a host file, and by the range of it. */
const known = new WeakMap<object, Map<string, number[]>>();

/** Call it for each new private mapping of a host file. */
export function trapRandomDevice(
  { memory }: Process,
  { path, from, to, offset, protection }: Omit<Mapping, 'inode' | 'mayWrite'>,
): void {
  const entry = hostEntry(path);
  if (entry === null || (protection & PROT.EXEC) === 0) return;
  const ranges = known.get(entry) ?? new Map<string, number[]>();
  const range = `${offset} ${to - from}`;
  const draws = ranges.get(range) ?? findDraws(path, offset, to - from);
  known.set(entry, ranges.set(range, draws));
  for (const draw of draws) memory.patch(from + draw, ILLEGAL, protection);
}

/** If the thread has stopped at such a trap, does what the instruction does and returns true. */
export function answerRandomDevice(thread: Thread): boolean {
  const { kernel, process, call, registers } = thread;
  if (call[0] !== -SIG.ILL) return false;
  const address = call[3] as number;
  if (!process.memory.read(address, ILLEGAL.length).equals(ILLEGAL)) return false;
  const register = registerOf(process.memory.read(address, LENGTH).at(-1));
  if (register === undefined) return false;
  const flags = process.memory.readWord(registers + REG.flags);
  setRegisters(thread, {
    // It leaves the kernel's generator as it is, so a number that is not used moves no run.
    [register]: finish(mix(kernel.entropy.state, ++kernel.deviceDraws)) >>> 0,
    flags: (flags & ~ARITHMETIC_FLAGS) | CARRY,
    rip: address + LENGTH,
  });
  return true;
}
