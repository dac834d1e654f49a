/** Lua's `struct` library: packs C numbers and strings into bytes. */
import { ScriptError, type HostFunction, type LuaMachine } from './machine.ts';

/** One item of a format string: its letter, size in bytes, byte order and alignment. */
interface Item {
  readonly letter: string;
  readonly size: number;
  readonly isLittle: boolean;
  readonly alignment: number;
}

const sizes: Readonly<Record<string, number>> = { b: 1, h: 2, l: 8, t: 8, i: 4, f: 4, d: 8, x: 1 };

function* itemsOf(format: string): Generator<Item> {
  let isLittle = true;
  let largest = 1;
  for (const [, letter = '', digits = ''] of format.matchAll(/([^\d])(\d*)/g)) {
    const count = digits === '' ? undefined : Number(digits);
    if (letter === '<' || letter === '=') isLittle = true;
    else if (letter === '>') isLittle = false;
    else if (letter === '!') largest = count ?? 8;
    else if (letter !== ' ') {
      const kind = letter.toLowerCase();
      const isText = letter === 'c' || letter === 's';
      const size = kind === 'i' ? (count ?? 4) : isText ? (count ?? 1) : sizes[kind];
      if (size === undefined) throw new ScriptError(`invalid format option '${letter}'`);
      if (kind === 'i' && (size < 1 || size > 8)) {
        throw new ScriptError(`integral size ${size} is larger than limit of 32`);
      }
      const alignment = isText || letter === 'x' ? 1 : Math.min(size, largest);
      yield { letter, size, isLittle, alignment };
    }
  }
}

const paddingOf = (at: number, { alignment }: Item) => (alignment - (at % alignment)) % alignment;

function packItem(machine: LuaMachine, item: Item, index: number): string {
  const { letter, size, isLittle } = item;
  if (letter === 's') return `${machine.text(index) ?? ''}\0`;
  if (letter === 'c') {
    const text = machine.text(index) ?? '';
    if (size > text.length)
      throw new ScriptError(`bad argument #${index} to 'pack' (string too short)`);
    return size === 0 ? text : text.slice(0, size);
  }
  const bytes = Buffer.alloc(8);
  const value = machine.number(index);
  if (letter === 'f') bytes.writeFloatLE(value);
  else if (letter === 'd') bytes.writeDoubleLE(value);
  else bytes.writeBigUInt64LE(BigInt.asUintN(64, BigInt(Math.trunc(value) || 0)));
  const used = bytes.subarray(0, size);
  return (isLittle ? used : used.reverse()).toString('latin1');
}

function unpackNumber(bytes: Buffer, { letter, size, isLittle }: Item): number {
  const used = Buffer.from(bytes);
  if (!isLittle) used.reverse();
  if (letter === 'f') return used.readFloatLE();
  if (letter === 'd') return used.readDoubleLE();
  const value = Buffer.concat([used, Buffer.alloc(8 - size)]).readBigUInt64LE();
  return Number(letter === letter.toUpperCase() ? value : BigInt.asIntN(size * 8, value));
}

const pack: HostFunction = (machine) => {
  let text = '';
  let index = 2;
  for (const item of itemsOf(machine.text(1) ?? '')) {
    text += '\0'.repeat(paddingOf(text.length, item));
    text += item.letter === 'x' ? '\0' : packItem(machine, item, index++);
  }
  machine.pushText(text);
  return 1;
};

const unpack: HostFunction = (machine) => {
  const format = machine.text(1) ?? '';
  const text = machine.text(2) ?? '';
  const bytes = Buffer.from(text, 'latin1');
  let at = machine.top() > 2 ? machine.number(3) - 1 : 0;
  machine.lua.lua_settop(machine.state, 0);
  for (const item of itemsOf(format)) {
    at += paddingOf(at, item);
    // `c0` takes its length from the number before it.
    const counted = item.letter === 'c' && item.size === 0;
    const end = text.indexOf('\0', at);
    const size = item.letter === 's' ? end - at : counted ? machine.number(-1) : item.size;
    if (size < 0 || at + size > text.length) throw new ScriptError('data string too short');
    if (counted) machine.pop();
    if (item.letter === 's' || item.letter === 'c') machine.pushText(text.slice(at, at + size));
    else if (item.letter !== 'x') {
      const value = unpackNumber(bytes.subarray(at, at + size), item);
      machine.lua.lua_pushnumber(machine.state, value);
    }
    at += item.letter === 's' ? size + 1 : size;
  }
  machine.lua.lua_pushnumber(machine.state, at + 1);
  return machine.top();
};

const size: HostFunction = (machine) => {
  let total = 0;
  for (const item of itemsOf(machine.text(1) ?? '')) {
    if (item.letter === 's' || (item.letter === 'c' && item.size === 0)) {
      throw new ScriptError("bad argument #1 to 'size' (variable-length format)");
    }
    total += paddingOf(total, item) + item.size;
  }
  machine.lua.lua_pushnumber(machine.state, total);
  return 1;
};

export const structFunctions = (): Readonly<Record<string, HostFunction>> => ({
  pack,
  unpack,
  size,
});
