/** Inspects Lua tables, for formats that distinguish lists from maps. */
import { luaType, type LuaMachine } from './machine.ts';

export interface Shape {
  /** The number of entries. */
  readonly count: number;
  /** The highest key if all keys are positive integers, otherwise undefined. */
  readonly highest: number | undefined;
}

/**
 * Calls `body` with each key and value on the stack, value on top. `body` must leave both there.
 */
export function eachEntry(machine: LuaMachine, table: number, body: () => void): void {
  const { lua, state } = machine;
  lua.lua_pushnil(state);
  while (lua.lua_next(state, table) !== 0) {
    body();
    machine.pop();
  }
}

export function shapeOf(machine: LuaMachine, table: number): Shape {
  let count = 0;
  let highest: number | undefined = 0;
  eachEntry(machine, table, () => {
    count += 1;
    const key = machine.type(-2) === luaType.number ? machine.number(-2) : 0;
    if (highest === undefined || !Number.isInteger(key) || key < 1) highest = undefined;
    else highest = Math.max(highest, key);
  });
  return { count, highest };
}
