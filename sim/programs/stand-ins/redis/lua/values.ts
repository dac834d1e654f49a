/** Converts between command replies and Lua values. */
import { formatNumber, map, set, type Reply, type Shaped, type Version } from '../reply.ts';
import { luaType, type LuaMachine } from './machine.ts';

/** Pushes a reply by Redis' conversion rules: null becomes false, and a status becomes a table. */
export function pushReply(machine: LuaMachine, reply: Reply, version: Version): void {
  const { lua, state } = machine;
  machine.reserve(4);
  if (typeof reply === 'string') machine.pushText(reply);
  else if (typeof reply === 'number' || typeof reply === 'bigint') {
    lua.lua_pushnumber(state, Number(reply));
  } else if (reply === null) pushMissing(machine, version);
  else if (!('kind' in reply)) pushList(machine, reply, version);
  else if (reply.kind === 'error') pushTagged(machine, 'err', () => machine.pushText(reply.text));
  else if (reply.kind === 'status') pushTagged(machine, 'ok', () => machine.pushText(reply.text));
  else if (reply.kind === 'no-array') pushMissing(machine, version);
  else if (reply.kind === 'verbatim') machine.pushText(reply.text);
  else if (version === 2) pushPlain(machine, reply);
  else if (reply.kind === 'boolean') lua.lua_pushboolean(state, Number(reply.value));
  else if (reply.kind === 'double') {
    pushTagged(machine, 'double', () => lua.lua_pushnumber(state, reply.value));
  } else if (reply.kind === 'map' || reply.kind === 'set') pushKeyed(machine, reply);
  else pushList(machine, reply.items, version);
}

/** Pushes a RESP3 type for a script that uses RESP2. */
function pushPlain(machine: LuaMachine, reply: Shaped): void {
  if ('text' in reply || reply.kind === 'no-array') pushReply(machine, reply, 2);
  else if (reply.kind === 'boolean') machine.lua.lua_pushnumber(machine.state, Number(reply.value));
  else if (reply.kind === 'double') machine.pushText(formatNumber(reply.value));
  else pushList(machine, reply.items, 2);
}

function pushMissing({ lua, state }: LuaMachine, version: Version): void {
  if (version === 3) lua.lua_pushnil(state);
  else lua.lua_pushboolean(state, 0);
}

function pushList(machine: LuaMachine, items: readonly Reply[], version: Version): void {
  machine.lua.lua_createtable(machine.state, items.length, 0);
  for (const [index, item] of items.entries()) {
    pushReply(machine, item, version);
    machine.lua.lua_rawseti(machine.state, -2, index + 1);
  }
}

function pushTagged(machine: LuaMachine, name: string, pushValue: () => void): void {
  machine.lua.lua_createtable(machine.state, 0, 1);
  pushValue();
  machine.setField(-2, name);
}

/** Pushes `{ map = {key = value} }` or `{ set = {member = true} }`. */
function pushKeyed(machine: LuaMachine, reply: { kind: 'map' | 'set'; items: readonly Reply[] }) {
  const { lua, state } = machine;
  pushTagged(machine, reply.kind, () => {
    lua.lua_createtable(state, 0, reply.items.length);
    const step = reply.kind === 'map' ? 2 : 1;
    for (let index = 0; index < reply.items.length; index += step) {
      pushReply(machine, reply.items[index] ?? null, 3);
      if (step === 2) pushReply(machine, reply.items[index + 1] ?? null, 3);
      else lua.lua_pushboolean(state, 1);
      lua.lua_rawset(state, -3);
    }
  });
}

/** Converts the value at the top of the stack to a reply, without popping it. */
export function toReply(machine: LuaMachine, depth = 0): Reply {
  switch (machine.type(-1)) {
    case luaType.string:
      return machine.text(-1) ?? '';
    case luaType.number: {
      const value = Math.trunc(machine.number(-1));
      return Number.isFinite(value) ? value + 0 : -(2n ** 63n);
    }
    case luaType.boolean:
      return machine.lua.lua_toboolean(machine.state, -1) === 0 ? null : 1;
    case luaType.table:
      if (depth > 100) return { kind: 'error', text: 'ERR reached lua stack limit' };
      machine.reserve(8);
      return fromTable(machine, depth);
    default:
      return null;
  }
}

const textField = (machine: LuaMachine, name: string): string | undefined => {
  machine.getRawField(-1, name);
  const text = machine.type(-1) === luaType.string ? machine.text(-1) : undefined;
  machine.pop();
  return text;
};

function fromTable(machine: LuaMachine, depth: number): Reply {
  const error = textField(machine, 'err');
  if (error !== undefined) return { kind: 'error', text: error };
  const status = textField(machine, 'ok');
  if (status !== undefined) return { kind: 'status', text: status };
  return fromShape(machine, depth) ?? fromList(machine, depth);
}

/** Converts a table with a `double`, `map` or `set` field to that RESP3 type. */
function fromShape(machine: LuaMachine, depth: number): Reply | undefined {
  for (const kind of ['double', 'map', 'set'] as const) {
    machine.getRawField(-1, kind);
    const type = machine.type(-1);
    const fits = type === (kind === 'double' ? luaType.number : luaType.table);
    const found = !fits
      ? undefined
      : kind === 'double'
        ? ({ kind, value: machine.number(-1) } as const)
        : fromKeyed(machine, kind, depth);
    machine.pop();
    if (found !== undefined) return found;
  }
  return undefined;
}

function fromKeyed(machine: LuaMachine, kind: 'map' | 'set', depth: number): Reply {
  const { lua, state } = machine;
  const items: Reply[] = [];
  lua.lua_pushnil(state);
  while (lua.lua_next(state, -2) !== 0) {
    const value = toReply(machine, depth + 1);
    machine.pop();
    // Use a copy, because the conversion must not change the key from which `next` continues.
    lua.lua_pushvalue(state, -1);
    items.push(toReply(machine, depth + 1));
    machine.pop();
    if (kind === 'map') items.push(value);
  }
  return kind === 'map' ? map(items) : set(items);
}

function fromList(machine: LuaMachine, depth: number): Reply {
  const items: Reply[] = [];
  for (;;) {
    machine.lua.lua_rawgeti(machine.state, -1, items.length + 1);
    const ends = machine.type(-1) === luaType.nil;
    if (!ends) items.push(toReply(machine, depth + 1));
    machine.pop();
    if (ends) return items;
  }
}
