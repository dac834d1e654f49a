/**
 * Rewrites a module so that it can be forked and stopped: stores mark their page, loops and calls
 * count down, globals are exported. A memory cannot shrink when a state is restored, so the real
 * one has a fixed size, and the size that the program sees is a number:
 *
 *     0 … the program's memory … MOST_BYTES | STEPS, MARKS … | one mark for each page | END
 *
 * The marks end where the real memory ends: a store beyond the program's size traps at its mark.
 */
import { extended, joined, Reader, signed, sized, unsigned, type Code } from './encoding.ts';
import { I32, readInstruction } from './instructions.ts';
import { HEADER, Section, type Outline } from './outline.ts';

const PAGE_BITS = 12;
export const PAGE = 1 << PAGE_BITS;
export const MOST_BYTES = 64 << 20;
export const END = MOST_BYTES + 65_536;
/** The address of the count of remaining steps. */
export const STEPS = MOST_BYTES + PAGE;
/** The address of the pointer to the first mark. */
export const MARKS = STEPS + 4;

export const MEMORY_EXPORT = 'schism:memory';
export const globalExport = (index: number) => `schism:global ${index}`;

// Expression builders. Operands come first, as the stack machine requires.
type Ops = readonly number[];
const operator =
  (...op: Ops) =>
  (...operands: Ops[]): Ops =>
    ([] as number[]).concat(...operands, op);
const int = (value: number) => [0x41, ...signed(value | 0)];
const get = (local: number) => [0x20, ...unsigned(local)];
const set = (local: number) => [0x21, ...unsigned(local)];
const call = (index: number) => [0x10, ...unsigned(index)];
const when = (condition: Ops, then: Ops) => [...condition, 0x04, 0x40, ...then, 0x0b];
const inOrder = operator();
const leave = operator(0x0f);
const load = operator(0x28, 2, 0);
const store = operator(0x36, 2, 0);
const storeByte = operator(0x3a, 0, 0);
const isZero = operator(0x45);
const isBelow = operator(0x48);
const isAboveUnsigned = operator(0x4b);
const plus = operator(0x6a);
const minus = operator(0x6b);
const shiftLeft = operator(0x74);
const shiftRight = operator(0x76);
const copy = operator(0xfc, 10, 0, 0);
const fill = operator(0xfc, 11, 0);
const UNREACHABLE = [0x00];

const marks = load(int(MARKS));
const markOf = (address: Ops) => plus(shiftRight(address, int(PAGE_BITS)), marks);
const markCount = minus(int(END), marks);
/** The program counts in pages of 64 KiB. */
const RATIO = int(16 - PAGE_BITS);
const memorySize = shiftRight(markCount, RATIO);
const spend = (steps: Ops) => store(int(STEPS), minus(load(int(STEPS)), steps));
const step = inOrder(spend(int(1)), when(isBelow(load(int(STEPS)), int(0)), UNREACHABLE));

const firstMark = markOf(get(0));
const lastMark = markOf(minus(plus(get(0), get(1)), int(1)));
/** (address, size): marks a range, and charges one step for every 256 bytes. */
const markRange = inOrder(
  [0], // No locals.
  when(isZero(get(1)), leave()),
  storeByte(firstMark, int(1)),
  storeByte(lastMark, int(1)),
  when(isAboveUnsigned(get(1), int(PAGE)), fill(firstMark, int(1), minus(lastMark, firstMark))),
  spend(shiftRight(get(1), int(8))),
  [0x0b],
);

const added = shiftLeft(get(0), RATIO);
/** (pages) → the size before, or -1: moves the marks down to make room for new ones. */
const grow = inOrder(
  [0],
  when(isAboveUnsigned(get(0), minus(int(MOST_BYTES >> 16), memorySize)), leave(int(-1))),
  memorySize,
  copy(minus(marks, added), marks, markCount),
  fill(minus(int(END), added), int(0), added),
  store(int(MARKS), minus(marks, added)),
  [0x0b],
);

/** Added functions come last, so existing ones keep their indices. Throws like `outlineOf`. */
export function instrument(outline: Outline): Uint8Array<ArrayBuffer> {
  const kept = outline.sections.filter(({ id }) => id !== Section.custom);
  const parts = kept.flatMap(({ id, content }) => [[id], sized(rewritten(id, content, outline))]);
  return joined([HEADER, ...parts]);
}

function rewritten(id: number, content: Uint8Array, outline: Outline): Code {
  const { typeCount, functions, imports, mutableGlobals } = outline;
  const exported = (name: string, kind: number, index: number) =>
    joined([sized(new TextEncoder().encode(name)), [kind], unsigned(index)]);
  switch (id) {
    case Section.types:
      return extended(content, [
        [0x60, 2, I32, I32, 0],
        [0x60, 1, I32, 1, I32],
      ]);
    case Section.functions:
      return extended(content, [unsigned(typeCount), unsigned(typeCount + 1)]);
    case Section.memory:
      return [1, 1, ...unsigned(END >> 16), ...unsigned(END >> 16)];
    case Section.exports:
      return extended(content, [
        exported(MEMORY_EXPORT, 2, 0),
        ...mutableGlobals.map((index) => exported(globalExport(index), 3, index)),
      ]);
    case Section.code: {
      const bodies = new Reader(content)
        .list((reader) => reader.sized())
        .map((body, i) =>
          instrumentBody(body, functions[imports.length + i]?.parameters ?? 0, outline),
        );
      return extended(Uint8Array.of(0), [...bodies, markRange, grow].map(sized));
    }
    default:
      return content;
  }
}

/** Room for the operands of a store: two addresses, and a value of each type. */
const scratch = [[3, I32], ...[1, 2, 3, 4].map((type) => [1, I32 - type])];

function instrumentBody(body: Uint8Array, parameters: number, { functions }: Outline): Code {
  const reader = new Reader(body);
  const locals = reader.list(() => [reader.number(), reader.byte()] as const);
  const address = locals.reduce((sum, [count]) => sum + count, parameters);
  const [source, value] = [address + 1, address + 2];
  const parts: Code[] = [extended(body.subarray(0, reader.at), scratch), step];
  let copied = reader.at;
  const replace = (from: number, to: number, ...code: Ops[]) => {
    parts.push(body.subarray(copied, from), inOrder(...code));
    copied = to;
  };
  while (!reader.isAtEnd) {
    const { at } = reader;
    const found = readInstruction(reader);
    if (found === 'loop') replace(reader.at, reader.at, step);
    else if (found === 'size') replace(at, reader.at, memorySize);
    else if (found === 'grow') replace(at, reader.at, call(functions.length + 1));
    else if (found === 'bulk') {
      const mark = inOrder(get(address), get(value), call(functions.length));
      const operands = [address, source, value];
      replace(at, at, ...operands.toReversed().map(set), mark, ...operands.map(get));
    } else if (typeof found === 'object') {
      const held = value + found.type;
      const mark = storeByte(markOf(plus(get(address), int(found.offset))), int(1));
      replace(at, at, set(held), set(address), mark, get(address), get(held));
    }
  }
  return joined([...parts, body.subarray(copied)]);
}
