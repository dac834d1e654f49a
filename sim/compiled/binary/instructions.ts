/** Skips one instruction, and reports whether it needs instrumentation. */
import { InvalidModuleError, type Reader } from './encoding.ts';

/** The type codes of i32, i64, f32, f64 and v128 are `I32` minus 0 to 4. */
export const I32 = 0x7f;
const V128 = 4;

export type Instruction =
  | 'other'
  | 'end'
  | 'loop'
  | 'size'
  | 'grow'
  | 'bulk'
  /** A store of a value of the type `I32 - type`. */
  | { readonly type: number; readonly offset: number };

export const THREADS =
  'it uses threads (atomics, shared memory), which are not deterministic: build it for one thread';

/** The value types of the store opcodes 0x36 to 0x3e. */
const stored = [0, 1, 2, 3, 0, 0, 1, 1, 1];
const withoutOperand = new Set([0x00, 0x01, 0x05, 0x0f, 0x1a, 0x1b, 0xd1]);
const withOneOperand = new Set([0x02, 0x04, 0x0c, 0x0d, 0x10, 0x12, 0x41, 0x42, 0xd0, 0xd2]);

export function readInstruction(reader: Reader): Instruction {
  const op = reader.byte();
  if ((op >= 0x45 && op <= 0xc4) || withoutOperand.has(op)) return 'other';
  if ((op >= 0x20 && op <= 0x25) || withOneOperand.has(op)) return skip(reader, 1);
  if ((op >= 0x28 && op <= 0x35) || op === 0x11 || op === 0x13) return skip(reader, 2);
  if (op >= 0x36 && op <= 0x3e) return store(reader, stored[op - 0x36] as number);
  switch (op) {
    case 0x03:
      return skip(reader, 1, 'loop');
    case 0x0b:
      return 'end';
    case 0x0e: // br_table
      return skip(reader, reader.number() + 1);
    case 0x1c: // select with types
      return skip(reader, reader.number());
    case 0x26:
      throw changesTables();
    case 0x3f:
      return skip(reader, 1, 'size');
    case 0x40:
      return skip(reader, 1, 'grow');
    case 0x43: // f32.const
    case 0x44:
      reader.at += op === 0x43 ? 4 : 8;
      return 'other';
    case 0xfc:
      return readBulk(reader);
    case 0xfd:
      return readVector(reader);
    case 0xfe:
      throw new InvalidModuleError(THREADS);
    default:
      throw new InvalidModuleError(
        `it has the instruction 0x${op.toString(16)}, which is beyond WebAssembly 2.0: build it ` +
          'without exception handling and garbage-collected types',
      );
  }
}

function readBulk(reader: Reader): Instruction {
  const op = reader.number();
  if (op <= 7) return 'other'; // Conversions that saturate.
  if (op === 8 || op === 10) return skip(reader, 2, 'bulk'); // memory.init, memory.copy
  if (op === 11) return skip(reader, 1, 'bulk'); // memory.fill
  if (op === 16) return skip(reader, 1); // table.size
  throw changesTables();
}

function readVector(reader: Reader): Instruction {
  const op = reader.number();
  if (op >= 0x100) {
    throw new InvalidModuleError(
      'it uses relaxed SIMD, whose results depend on the processor: build it without relaxed-simd',
    );
  }
  if (op <= 10 || op === 92 || op === 93) return skip(reader, 2); // Loads.
  if (op === 11) return store(reader, V128);
  if (op >= 21 && op <= 34) return skip(reader, 1); // One lane.
  if (op >= 84 && op <= 87) return skip(reader, 3); // Loads of one lane.
  if (op >= 88 && op <= 91) return skip(reader, 1, store(reader, V128));
  if (op === 12 || op === 13) reader.at += 16; // A constant, a shuffle.
  return 'other';
}

function skip(reader: Reader, numbers: number, found: Instruction = 'other'): Instruction {
  for (let i = 0; i < numbers; i++) reader.number();
  return found;
}

function store(reader: Reader, type: number): Instruction {
  reader.number(); // The alignment.
  return { type, offset: reader.number() };
}

function changesTables(): InvalidModuleError {
  return new InvalidModuleError(
    'it changes tables or segments while it runs, which a fork cannot undo: link it statically',
  );
}
