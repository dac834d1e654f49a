/** Decodes the instructions of one function. Any bytes give a result. */
import { createRequire } from 'node:module';
import type * as Iced from 'iced-x86';

/** Memory that is neither on the stack nor local to the thread. */
export interface Operand {
  /** The processor's number of the base register; null if `offset` is an address in the file. */
  readonly base: number | null;
  readonly offset: number;
  readonly hasIndex: boolean;
  readonly size: number;
  /** An update reads and writes without a lock, so another processor can come between the two. */
  readonly access: 'read' | 'write' | 'update' | 'atomic';
}

export interface Instruction {
  readonly address: number;
  readonly length: number;
  readonly mnemonic: string;
  readonly flow: 'next' | 'call' | 'branch' | 'jump' | 'end';
  /** Where a call or jump leads, or the address of the pointer through which it goes. */
  readonly target: number | null;
  readonly operand: Operand | null;
}

let library: typeof Iced | undefined;
/** Loaded on first use, because most runs have no executable with threads. */
const iced = () => (library ??= createRequire(import.meta.url)('iced-x86') as typeof Iced);

const UPDATES = new Set(['Add', 'Sub', 'Inc', 'Dec', 'And', 'Or', 'Xor']);
const FLOWS: Readonly<Record<string, Instruction['flow']>> = {
  Next: 'next',
  Call: 'call',
  IndirectCall: 'call',
  ConditionalBranch: 'branch',
  UnconditionalBranch: 'jump',
  IndirectBranch: 'jump',
};

/** Those that can be reached from its start. None if the function may have data among its code. */
export function instructionsOf(code: Uint8Array, start: number): Instruction[] {
  const all = decodeAll(code, start);
  const indexes = new Map(all.map(({ address }, i) => [address, i]));
  const isInside = (target: number | null): target is number =>
    target !== null && target >= start && target < start + code.length;
  if (all.some(({ target }) => isInside(target) && !indexes.has(target))) return [];
  const isReached = new Uint8Array(all.length);
  const entries = [0];
  for (const entry of entries) {
    for (let i = entry; isReached[i] === 0; i++) {
      const { flow, target } = all[i] as Instruction;
      isReached[i] = 1;
      // The table of a `switch` may lead anywhere in the function.
      if (flow === 'jump' && target === null) return all;
      if (isInside(target)) entries.push(indexes.get(target) as number);
      if (flow === 'jump' || flow === 'end') break;
    }
  }
  return all.filter((_, i) => isReached[i] === 1);
}

function decodeAll(code: Uint8Array, start: number): Instruction[] {
  const { Decoder, DecoderOptions, FlowControl, Instruction, Mnemonic, Register } = iced();
  const [decoder, one] = [new Decoder(64, code, DecoderOptions.None), new Instruction()];
  const all: Instruction[] = [];
  let hasFrame = false;
  try {
    decoder.ip = BigInt(start);
    for (let address = start; decoder.canDecode; address += one.length) {
      decoder.decodeOut(one);
      const base: Iced.Register = one.memoryBase;
      const pointer = base === Register.RIP ? Number(one.ipRelMemoryAddress) : null;
      if (one.isInvalid || (pointer !== null && pointer > start && pointer < start + code.length))
        return [];
      const mnemonic = Mnemonic[one.mnemonic];
      const flow = FLOWS[FlowControl[one.flowControl]] ?? 'end';
      hasFrame ||= one.op0Register === Register.RBP && one.op1Register === Register.RSP;
      const isLocal = base === Register.RSP || (hasFrame && base === Register.RBP);
      const mayShare = flow === 'next' && base !== Register.None && (!isLocal || one.hasLockPrefix);
      const operand = mayShare ? operandOf(one, mnemonic, pointer) : null;
      const target = flow === 'next' ? null : (pointer ?? (Number(one.nearBranchTarget) || null));
      all.push({ address, length: one.length, mnemonic, flow, target, operand });
    }
    return all;
  } finally {
    decoder.free();
    one.free();
  }
}

function operandOf(one: Iced.Instruction, name: string, pointer: number | null): Operand | null {
  const { MemorySizeExt, OpKind, Register } = iced();
  const base = pointer === null ? one.memoryBase - Register.RAX : null;
  if (name === 'Lea' || name === 'Nop' || one.hasSegmentPrefix || (base ?? 0) >>> 0 > 15)
    return null;
  let access: Operand['access'] = 'read';
  if (one.hasLockPrefix || name === 'Xchg') access = 'atomic';
  else if (one.op0Kind === OpKind.Memory && UPDATES.has(name)) access = 'update';
  else if (one.op0Kind === OpKind.Memory && /^(?:Mov|Vmov)/.test(name)) access = 'write';
  return {
    base,
    offset: pointer ?? Number(BigInt.asIntN(64, one.memoryDisplacement)),
    hasIndex: one.memoryIndex !== Register.None,
    size: MemorySizeExt.size(one.memorySize),
    access,
  };
}
