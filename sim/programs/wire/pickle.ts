/** Python's pickle, protocols 2 to 5, as data: a class is only its name, and nothing is called. */
import { bigEndian, type Cursor } from './cursor.ts';

const size = (input: Cursor, bytes: number) => input.take(bytes).readUIntLE(0, bytes);
const counted = (input: Cursor, bytes: number) => input.take(size(input, bytes));
const long = (bytes: Buffer) => BigInt.asIntN(8 * bytes.length, bigEndian(bytes.toReversed()));
const instance = ([type, ...args]: unknown[]) => {
  const given = args.flatMap((one, i) =>
    Array.isArray(one) && one.length === 0 ? [] : [[i === 0 ? 'args' : 'keywords', one] as const],
  );
  return new Map([['_type', type], ...given]);
};

/** By opcode, the value that it pushes. Python's `pickletools` documents them. */
const VALUES: Readonly<
  Record<string, (input: Cursor, pop: (count?: number) => unknown[]) => unknown>
> = {
  N: () => null,
  '\x88': () => true,
  '\x89': () => false,
  K: (input) => size(input, 1),
  M: (input) => size(input, 2),
  J: (input) => input.take(4).readInt32LE(),
  '\x8a': (input) => long(counted(input, 1)),
  '\x8b': (input) => long(counted(input, 4)),
  G: (input) => input.take(8).readDoubleBE(),
  '\x8c': (input) => counted(input, 1).toString(),
  X: (input) => counted(input, 4).toString(),
  C: (input) => counted(input, 1),
  B: (input) => counted(input, 4),
  '\x96': (input) => input.take(Number(long(input.take(8)))),
  '}': () => new Map(),
  ']': () => [],
  ')': () => [],
  '\x8f': () => [],
  t: (_, pop) => pop(),
  '\x91': (_, pop) => pop(),
  '\x85': (_, pop) => pop(1),
  '\x86': (_, pop) => pop(2),
  '\x87': (_, pop) => pop(3),
  c: (input) => [input.line(), input.line()][1],
  '\x93': (_, pop) => pop(2)[1],
  R: (_, pop) => instance(pop(2)),
  '\x81': (_, pop) => instance(pop(2)),
  '\x92': (_, pop) => instance(pop(3)),
};

const MOST_FIELDS = 100;

/** Throws unless a whole pickle follows. */
export function readPickle(input: Cursor): unknown {
  const start = input.at;
  let isContinued = false;
  const value = readValue(input, (memo, index) => {
    isContinued ||= !memo.has(index);
    return memo.has(index) ? memo.get(index) : sentEarlier(index);
  });
  if (!isContinued) return value;
  // A reused Pickler goes on numbering, so no reference can be looked up in this message alone.
  input.at = start;
  return readValue(input, (_, index) => sentEarlier(index));
}

const sentEarlier = (index: number): string => `<earlier#${index}>`;

type Recall = (memo: ReadonlyMap<number, unknown>, index: number) => unknown;

function readValue(input: Cursor, recall: Recall): unknown {
  if (input.byte() !== 0x80 || input.byte() > 5) throw new RangeError('not a pickle');
  const stack: unknown[] = [];
  const marks: number[] = [];
  const memo = new Map<number, unknown>();
  /** Without a count, all since the last mark. */
  const pop = (count?: number) => {
    const from = count === undefined ? (marks.pop() ?? -1) : stack.length - count;
    if (from < 0) throw new RangeError('too few values');
    return stack.splice(from);
  };
  for (;;) {
    const code = String.fromCharCode(input.byte());
    const make = VALUES[code];
    if (make !== undefined) stack.push(make(input, pop));
    else if (code === '.') return pop(1)[0];
    else if (code === '(') marks.push(stack.length);
    else if (code === '\x95') input.take(8);
    else if (code === '\x94') memo.set(memo.size, stack.at(-1));
    else if ('qr'.includes(code)) memo.set(size(input, code === 'q' ? 1 : 4), stack.at(-1));
    else if ('hj'.includes(code)) stack.push(recall(memo, size(input, code === 'h' ? 1 : 4)));
    else fill(code, pop({ a: 1, b: 1, s: 2 }[code]), stack.at(-1));
  }
}

/** The opcodes that add to a list, a set, a dictionary or an instance. */
function fill(code: string, items: readonly unknown[], target: unknown): void {
  if ('ae\x90'.includes(code) && Array.isArray(target)) {
    for (const item of items) target.push(item);
  } else if ('ae'.includes(code) && target instanceof Map && target.has('_type')) {
    // A deque, or an instance of a subclass of list.
    if (!Array.isArray(target.get('items'))) target.set('items', []);
    fill(code, items, target.get('items'));
  } else if ('su'.includes(code) && target instanceof Map) {
    for (let i = 0; i < items.length; i += 2) target.set(items[i], items[i + 1]);
  } else if (code === 'b' && target instanceof Map) {
    const [state] = items;
    if (!(state instanceof Map) || state.size > MOST_FIELDS) target.set('state', state);
    else for (const [name, value] of state) target.set(name, value);
  } else throw new RangeError('unknown opcode');
}
