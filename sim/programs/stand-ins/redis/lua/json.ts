/** Lua's `cjson` library. Strings are bytes on both sides, so UTF-8 passes through unchanged. */
import { luaType, ScriptError, type HostFunction, type LuaMachine } from './machine.ts';
import { eachEntry, shapeOf } from './tables.ts';

const maxDepth = 1000;
/** A list with holes is still a list if it is short or at least half full. */
const sparse = { ratio: 2, safe: 10 };

const escapes: Readonly<Record<string, string>> = {
  '"': '\\"',
  '\\': '\\\\',
  '/': '\\/',
  '\b': '\\b',
  '\t': '\\t',
  '\n': '\\n',
  '\f': '\\f',
  '\r': '\\r',
};

const hexOf = (character: string) => character.charCodeAt(0).toString(16).padStart(4, '0');

const quote = (text: string): string =>
  // oxlint-disable-next-line no-control-regex -- these are the ones that need an escape
  `"${text.replace(/["\\/\0-\x1f\x7f]/g, (found) => escapes[found] ?? `\\u${hexOf(found)}`)}"`;

const refuse = (what: string, why: string) => new ScriptError(`Cannot serialise ${what}: ${why}`);

/** Encodes the value at the top of the stack, without popping it. */
function encode(machine: LuaMachine, depth: number): string {
  const type = machine.type(-1);
  switch (type) {
    case luaType.string:
      return quote(machine.text(-1) ?? '');
    case luaType.number:
      if (!Number.isFinite(machine.number(-1))) throw refuse('number', 'must not be NaN or Inf');
      return machine.text(-1) ?? '';
    case luaType.boolean:
      return machine.lua.lua_toboolean(machine.state, -1) === 0 ? 'false' : 'true';
    case luaType.nil:
    case luaType.lightUserdata:
      return 'null';
    case luaType.table:
      return encodeTable(machine, depth + 1);
    default:
      throw refuse(type === luaType.function ? 'function' : 'userdata', 'type not supported');
  }
}

function encodeTable(machine: LuaMachine, depth: number): string {
  if (depth > maxDepth) throw new ScriptError(`Cannot serialise, excessive depth (${depth})`);
  machine.reserve(4);
  const table = machine.top();
  const { count, highest } = shapeOf(machine, table);
  if (highest !== undefined && highest > 0) {
    if (highest > count * sparse.ratio && highest > sparse.safe) {
      throw refuse('table', 'excessively sparse array');
    }
    const items = Array.from({ length: highest }, (_none, index) => {
      machine.lua.lua_rawgeti(machine.state, table, index + 1);
      const text = encode(machine, depth);
      machine.pop();
      return text;
    });
    return `[${items.join(',')}]`;
  }
  const members: string[] = [];
  eachEntry(machine, table, () => {
    const key = machine.text(-2);
    if (key === undefined) throw refuse('table', 'table key must be a number or string');
    members.push(`${quote(key)}:${encode(machine, depth)}`);
  });
  return `{${members.join(',')}}`;
}

/** What JSON.parse treats differently from cjson: multi-byte escapes and control characters. */
// oxlint-disable-next-line no-control-regex -- it looks for them
const unusual = /\\u|[\0-\x1f]/;

const normalized = (literal: string): string =>
  unusual.test(literal)
    ? literal
        .replace(/\\(?:u[dD][89abAB]..\\u[dD][c-fC-F]..|u[\da-fA-F]{4}|[^])/g, (escape) => {
          if (!escape.startsWith('\\u')) return escape;
          const text = JSON.parse(`"${escape}"`) as string;
          return text > '\x7f' ? Buffer.from(text).toString('latin1') : escape;
        })
        // oxlint-disable-next-line no-control-regex -- these are the ones that need an escape
        .replace(/[\0-\x1f]/g, (character) => `\\u${hexOf(character)}`)
    : literal;

function parse(text: string): unknown {
  const plain = unusual.test(text) ? text.replace(/"(?:[^"\\]|\\[^])*"/g, normalized) : text;
  try {
    return JSON.parse(plain);
  } catch {
    throw new ScriptError('Expected value but found invalid token');
  }
}

function pushValue(machine: LuaMachine, value: unknown, depth: number): void {
  const { lua, state } = machine;
  if (typeof value === 'string') machine.pushText(value);
  else if (typeof value === 'number') lua.lua_pushnumber(state, value);
  else if (typeof value === 'boolean') lua.lua_pushboolean(state, Number(value));
  else if (typeof value !== 'object' || value === null) lua.lua_pushlightuserdata(state, 0);
  else pushTable(machine, value, depth + 1);
}

function pushTable(machine: LuaMachine, value: object, depth: number): void {
  if (depth > maxDepth) {
    throw new ScriptError(`Found too many nested data structures (${depth})`);
  }
  const { lua, state } = machine;
  machine.reserve(4);
  lua.lua_createtable(state, Array.isArray(value) ? value.length : 0, 0);
  if (Array.isArray(value)) {
    for (const [index, item] of value.entries()) {
      pushValue(machine, item, depth);
      lua.lua_rawseti(state, -2, index + 1);
    }
    return;
  }
  for (const [key, item] of Object.entries(value)) {
    machine.pushText(key);
    pushValue(machine, item, depth);
    lua.lua_rawset(state, -3);
  }
}

function checkCount(machine: LuaMachine): void {
  if (machine.top() !== 1)
    throw new ScriptError("bad argument #1 to 'encode' (expected 1 argument)");
}

export function jsonFunctions(): Readonly<Record<string, HostFunction | null>> {
  return {
    null: null,
    encode(machine) {
      checkCount(machine);
      machine.pushText(encode(machine, 0));
      return 1;
    },
    decode(machine) {
      checkCount(machine);
      const text = machine.text(1);
      if (text === undefined) {
        throw new ScriptError("bad argument #1 to 'decode' (string expected)");
      }
      pushValue(machine, parse(text), 0);
      return 1;
    },
  };
}
