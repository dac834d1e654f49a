/** Lua's `bit` library: 32-bit operations with signed results. */
import type { HostFunction } from './machine.ts';

/** The lowest 32 bits of a number, which may have up to 53. */
const bits = (value: number) => Number(BigInt.asIntN(32, BigInt(Math.round(value) || 0)));

const swap = (value: number) =>
  ((value & 0xff) << 24) | ((value & 0xff00) << 8) | ((value >>> 8) & 0xff00) | (value >>> 24);
const rotate = (value: number, by: number) => (value << (by & 31)) | (value >>> (-by & 31));

const operations: Readonly<Record<string, (value: number, by: number) => number>> = {
  tobit: (value) => value,
  bnot: (value) => ~value,
  bswap: swap,
  lshift: (value, by) => value << (by & 31),
  rshift: (value, by) => value >>> (by & 31),
  arshift: (value, by) => value >> (by & 31),
  rol: rotate,
  ror: (value, by) => rotate(value, -by),
};

const folds: Readonly<Record<string, (one: number, other: number) => number>> = {
  band: (one, other) => one & other,
  bor: (one, other) => one | other,
  bxor: (one, other) => one ^ other,
};

export function bitFunctions(): Readonly<Record<string, HostFunction>> {
  const functions: Record<string, HostFunction> = {
    tohex(machine) {
      const digits = machine.top() > 1 ? Math.trunc(machine.number(2)) : 8;
      const text = (bits(machine.number(1)) >>> 0).toString(16).padStart(8, '0');
      const part = text.slice(8 - Math.min(8, Math.abs(digits)));
      machine.pushText(digits < 0 ? part.toUpperCase() : part);
      return 1;
    },
  };
  for (const [name, operation] of Object.entries(operations)) {
    functions[name] = (machine) => {
      const by = machine.top() > 1 ? bits(machine.number(2)) : 0;
      machine.lua.lua_pushnumber(machine.state, operation(bits(machine.number(1)), by) | 0);
      return 1;
    };
  }
  for (const [name, fold] of Object.entries(folds)) {
    functions[name] = (machine) => {
      let value = bits(machine.number(1));
      for (let index = 2; index <= machine.top(); index++) {
        value = fold(value, bits(machine.number(index)));
      }
      machine.lua.lua_pushnumber(machine.state, value | 0);
      return 1;
    };
  }
  return functions;
}
