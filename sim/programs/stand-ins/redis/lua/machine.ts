/** A wrapper around Lua's stack API. Strings hold bytes, one per character. */
import { startLua, type LuaBinary } from './binary.ts';

export const registry = -10_000;
export const globals = -10_002;
/** The pseudo-index of the upvalue that holds a host function's index in `functions`. */
const firstUpvalue = -10_003;

export const luaType = {
  nil: 0,
  boolean: 1,
  lightUserdata: 2,
  number: 3,
  string: 4,
  table: 5,
  function: 6,
} as const;

/**
 * An error that a script can catch. Lua gets the message with its location, or, if `pushed` is set,
 * the value on the stack.
 */
export class ScriptError extends Error {
  readonly pushed: boolean;

  constructor(text: string, pushed = false) {
    super(text);
    this.pushed = pushed;
  }
}

/** Reads its arguments from the stack, starting at 1. Returns the number of results it pushed. */
export type HostFunction = (machine: LuaMachine) => number;

export class LuaMachine {
  readonly lua: LuaBinary['lua'];
  /** The running coroutine. */
  state: number;
  private readonly bytes: LuaBinary['bytes'];
  private readonly entry: number;
  private readonly functions: HostFunction[] = [];
  private scratch: number;
  private scratchSize = 4096;

  constructor() {
    const { lua, bytes, expose } = startLua();
    this.lua = lua;
    this.bytes = bytes;
    this.scratch = lua.malloc(this.scratchSize);
    this.entry = expose((state) => this.enter(state));
    this.state = lua.luaL_newstate();
    lua.luaL_openlibs(this.state);
  }

  /** Dispatches a call from a script to a host function. */
  private enter(state: number): number {
    const outer = this.state;
    this.state = state;
    try {
      const body = this.functions[this.lua.lua_tointeger(state, firstUpvalue)];
      if (body === undefined) throw new Error('a script called an unregistered host function');
      return body(this);
    } catch (error) {
      if (!(error instanceof ScriptError)) throw error;
      if (!error.pushed) {
        this.lua.luaL_where(state, 1);
        this.pushText(error.message);
        this.lua.lua_concat(state, 2);
      }
    } finally {
      this.state = outer;
    }
    return this.lua.lua_error(state);
  }

  pushFunction(body: HostFunction): void {
    this.lua.lua_pushnumber(this.state, this.functions.push(body) - 1);
    this.lua.lua_pushcclosure(this.state, this.entry, 1);
  }

  pushText(text: string): void {
    const { length } = text;
    this.lua.lua_pushlstring(this.state, this.write(text), length);
  }

  /** Returns a string or number as text, and undefined for any other type. */
  text(index: number): string | undefined {
    const kind = this.type(index);
    if (kind !== luaType.string && kind !== luaType.number) return undefined;
    // Use a copy: Lua converts a number to a string in place, which would confuse `next`.
    if (kind === luaType.number) {
      this.lua.lua_pushvalue(this.state, index);
      const text = this.read(-1);
      this.pop();
      return text;
    }
    return this.read(index);
  }

  type(index: number): number {
    return this.lua.lua_type(this.state, index);
  }

  number(index: number): number {
    return this.lua.lua_tonumber(this.state, index);
  }

  top(): number {
    return this.lua.lua_gettop(this.state);
  }

  pop(count = 1): void {
    this.lua.lua_settop(this.state, -count - 1);
  }

  /** Pushes a table's field, ignoring metatables. `table` is a negative stack index. */
  getRawField(table: number, name: string): void {
    this.pushText(name);
    this.lua.lua_rawget(this.state, table - 1);
  }

  /** Pops the top of the stack into a field of the table. */
  setField(table: number, name: string): void {
    this.lua.lua_setfield(this.state, table, this.name(name));
  }

  /** Makes room on the stack for `count` more values, for deeply nested data. */
  reserve(count: number): void {
    if (this.lua.lua_checkstack(this.state, count) === 0) throw new ScriptError('stack overflow');
  }

  /** Compiles `source` and pushes the function. Returns the error message if that fails. */
  load(source: string, chunk: string): string | undefined {
    const { length } = source;
    const pointer = this.write(`${source}\0${chunk}\0`);
    const failed = this.lua.luaL_loadbuffer(this.state, pointer, length, pointer + length + 1);
    if (failed === 0) return undefined;
    const text = this.text(-1) ?? '';
    this.pop();
    return text;
  }

  private read(index: number): string {
    const start = this.lua.lua_tolstring(this.state, index, this.scratch);
    const bytes = this.bytes();
    return bytes.toString('latin1', start, start + bytes.readUInt32LE(this.scratch));
  }

  private readonly knownNames = new Map<string, number>();

  /** Returns a pointer to `name` as a C string. Each name is allocated once. */
  private name(name: string): number {
    const known = this.knownNames.get(name);
    if (known !== undefined) return known;
    const pointer = this.lua.malloc(name.length + 1);
    this.bytes().write(`${name}\0`, pointer, 'latin1');
    this.knownNames.set(name, pointer);
    return pointer;
  }

  /** Copies text to the scratch buffer. The pointer is valid until the next call. */
  private write(text: string): number {
    if (text.length > this.scratchSize) {
      this.lua.free(this.scratch);
      this.scratchSize = text.length * 2;
      this.scratch = this.lua.malloc(this.scratchSize);
    }
    this.bytes().write(text, this.scratch, 'latin1');
    return this.scratch;
  }
}
