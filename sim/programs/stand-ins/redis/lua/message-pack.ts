/**
 * Lua's `cmsgpack` library. Lua strings are bytes, so a library that encodes text would not work.
 */
import { luaType, ScriptError, type HostFunction, type LuaMachine } from './machine.ts';
import { eachEntry, shapeOf } from './tables.ts';

/** Tables that are nested deeper than this become nil. */
const maxNesting = 16;

/** A buffer for writing numbers in network byte order. */
const scratch = Buffer.alloc(9);

function tagged(tag: number, size: number, write: () => void): string {
  scratch[0] = tag;
  write();
  return scratch.toString('latin1', 0, size + 1);
}

const byte = String.fromCharCode;

function packNumber(value: number): string {
  if (!Number.isInteger(value) || Math.abs(value) >= 2 ** 63) {
    return Math.fround(value) === value
      ? tagged(0xca, 4, () => scratch.writeFloatBE(value, 1))
      : tagged(0xcb, 8, () => scratch.writeDoubleBE(value, 1));
  }
  if (value >= 0) {
    if (value < 0x80) return byte(value);
    if (value < 0x100) return byte(0xcc, value);
    if (value < 0x10000) return tagged(0xcd, 2, () => scratch.writeUInt16BE(value, 1));
    if (value < 2 ** 32) return tagged(0xce, 4, () => scratch.writeUInt32BE(value, 1));
    return tagged(0xcf, 8, () => scratch.writeBigUInt64BE(BigInt(value), 1));
  }
  if (value >= -32) return byte(256 + value);
  if (value >= -0x80) return tagged(0xd0, 1, () => scratch.writeInt8(value, 1));
  if (value >= -0x8000) return tagged(0xd1, 2, () => scratch.writeInt16BE(value, 1));
  if (value >= -(2 ** 31)) return tagged(0xd2, 4, () => scratch.writeInt32BE(value, 1));
  return tagged(0xd3, 8, () => scratch.writeBigInt64BE(BigInt(value), 1));
}

/** The header of a string, list or map. Short ones have their length in the first byte. */
function head(length: number, short: number, shortMax: number, tags: readonly number[]): string {
  if (length <= shortMax) return byte(short | length);
  const [tag8, tag16 = 0, tag32 = 0] = tags;
  if (length < 0x100 && tag8 !== undefined && tag8 !== 0) return byte(tag8, length);
  if (length < 0x10000) return tagged(tag16, 2, () => scratch.writeUInt16BE(length, 1));
  return tagged(tag32, 4, () => scratch.writeUInt32BE(length, 1));
}

/** Packs the value at the top of the stack, without popping it. */
function pack(machine: LuaMachine, depth: number): string {
  switch (machine.type(-1)) {
    case luaType.string: {
      const text = machine.text(-1) ?? '';
      return head(text.length, 0xa0, 31, [0xd9, 0xda, 0xdb]) + text;
    }
    case luaType.number:
      return packNumber(machine.number(-1));
    case luaType.boolean:
      return machine.lua.lua_toboolean(machine.state, -1) === 0 ? '\xc2' : '\xc3';
    case luaType.table:
      return depth === maxNesting ? '\xc0' : packTable(machine, depth + 1);
    default:
      return '\xc0';
  }
}

function packTable(machine: LuaMachine, depth: number): string {
  machine.reserve(4);
  const table = machine.top();
  const { count, highest } = shapeOf(machine, table);
  let text = '';
  if (highest === count) {
    for (let index = 1; index <= count; index++) {
      machine.lua.lua_rawgeti(machine.state, table, index);
      text += pack(machine, depth);
      machine.pop();
    }
    return head(count, 0x90, 15, [0, 0xdc, 0xdd]) + text;
  }
  eachEntry(machine, table, () => {
    machine.lua.lua_pushvalue(machine.state, -2);
    text += pack(machine, depth);
    machine.pop();
    text += pack(machine, depth);
  });
  return head(count, 0x80, 15, [0, 0xde, 0xdf]) + text;
}

/** Decodes values one at a time, and pushes each on the stack. */
class Unpacker {
  at: number;
  private readonly machine: LuaMachine;
  private readonly bytes: Buffer;

  constructor(machine: LuaMachine, text: string, at: number) {
    this.machine = machine;
    this.bytes = Buffer.from(text, 'latin1');
    this.at = at;
  }

  get isAtEnd(): boolean {
    return this.at >= this.bytes.length;
  }

  /** Consumes `count` bytes and returns their offset. */
  private take(count: number): number {
    const start = this.at;
    if (start + count > this.bytes.length) throw new ScriptError('Missing bytes in input.');
    this.at += count;
    return start;
  }

  push(): void {
    const { machine, bytes } = this;
    const { lua, state } = machine;
    machine.reserve(4);
    const tag = bytes[this.take(1)] ?? 0;
    if (tag < 0x80) lua.lua_pushnumber(state, tag);
    else if (tag < 0x90) this.map(tag & 15);
    else if (tag < 0xa0) this.list(tag & 15);
    else if (tag < 0xc0) this.text(tag & 31);
    else if (tag >= 0xe0) lua.lua_pushnumber(state, tag - 256);
    else if (tag === 0xc0) lua.lua_pushnil(state);
    else if (tag === 0xc2 || tag === 0xc3) lua.lua_pushboolean(state, tag & 1);
    else if (tag >= 0xca && tag <= 0xd3) lua.lua_pushnumber(state, this.number(tag));
    else this.long(tag);
  }

  private number(tag: number): number {
    const { bytes } = this;
    if (tag === 0xca) return bytes.readFloatBE(this.take(4));
    if (tag === 0xcb) return bytes.readDoubleBE(this.take(8));
    const size = 1 << (tag & 3);
    if (size === 8) {
      const start = this.take(8);
      return Number(tag < 0xd0 ? bytes.readBigUInt64BE(start) : bytes.readBigInt64BE(start));
    }
    return tag < 0xd0
      ? bytes.readUIntBE(this.take(size), size)
      : bytes.readIntBE(this.take(size), size);
  }

  private length(size: number): number {
    return this.bytes.readUIntBE(this.take(size), size);
  }

  private long(tag: number): void {
    if (tag >= 0xc4 && tag <= 0xc6) this.text(this.length(1 << (tag - 0xc4)));
    else if (tag >= 0xd9 && tag <= 0xdb) this.text(this.length(1 << (tag - 0xd9)));
    else if (tag === 0xdc || tag === 0xdd) this.list(this.length(tag === 0xdc ? 2 : 4));
    else if (tag === 0xde || tag === 0xdf) this.map(this.length(tag === 0xde ? 2 : 4));
    else throw new ScriptError('Bad data format in input.');
  }

  private text(length: number): void {
    const start = this.take(length);
    this.machine.pushText(this.bytes.toString('latin1', start, start + length));
  }

  private list(length: number): void {
    const { lua, state } = this.machine;
    lua.lua_createtable(state, 0, 0);
    for (let index = 1; index <= length; index++) {
      this.push();
      lua.lua_rawseti(state, -2, index);
    }
  }

  private map(length: number): void {
    const { lua, state } = this.machine;
    lua.lua_createtable(state, 0, 0);
    for (let index = 0; index < length; index++) {
      this.push();
      if (this.machine.type(-1) === luaType.nil) throw new ScriptError('Bad data format in input.');
      this.push();
      lua.lua_rawset(state, -3);
    }
  }
}

/**
 * Unpacks up to `limit` values (0 means all) from offset `at`. With a limit, the first result is
 * the next offset.
 */
function unpack(machine: LuaMachine, limit: number, at: number): number {
  const text = machine.text(1);
  if (text === undefined) throw new ScriptError("bad argument #1 to 'unpack' (string expected)");
  if (at < 0 || at > text.length) {
    throw new ScriptError(`Start offset ${at} greater than input length ${text.length}.`);
  }
  const unpacker = new Unpacker(machine, text, at);
  machine.lua.lua_settop(machine.state, 0);
  if (limit > 0) machine.lua.lua_pushnumber(machine.state, 0);
  let count = 0;
  const most = limit === 0 ? Infinity : limit;
  while (!unpacker.isAtEnd && count < most) {
    unpacker.push();
    count += 1;
  }
  if (limit === 0) return count;
  machine.lua.lua_pushnumber(machine.state, unpacker.isAtEnd ? -1 : unpacker.at);
  machine.lua.lua_replace(machine.state, 1);
  return count + 1;
}

const optional = (machine: LuaMachine, index: number) =>
  machine.top() >= index ? Math.trunc(machine.number(index)) : 0;

export function messagePackFunctions(): Readonly<Record<string, HostFunction>> {
  return {
    pack(machine) {
      const count = machine.top();
      if (count === 0) {
        throw new ScriptError("bad argument #0 to 'pack' (MessagePack pack needs input.)");
      }
      let text = '';
      for (let index = 1; index <= count; index++) {
        machine.lua.lua_pushvalue(machine.state, index);
        text += pack(machine, 0);
        machine.pop();
      }
      machine.pushText(text);
      return 1;
    },
    unpack: (machine) => unpack(machine, 0, 0),
    unpack_one: (machine) => unpack(machine, 1, optional(machine, 2)),
    unpack_limit: (machine) => unpack(machine, optional(machine, 2), optional(machine, 3)),
  };
}
