/** Lua 5.1 as a WebAssembly module. It is compiled once per process and starts synchronously. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';

/** The functions of Lua's C API that the stand-in uses. */
const names = [
  'free',
  'malloc',
  'luaL_newstate',
  'luaL_openlibs',
  'luaL_loadbuffer',
  'luaL_ref',
  'luaL_where',
  'lua_checkstack',
  'lua_concat',
  'lua_createtable',
  'lua_error',
  'lua_getfield',
  'lua_gettop',
  'lua_insert',
  'lua_next',
  'lua_objlen',
  'lua_pcall',
  'lua_pushboolean',
  'lua_pushcclosure',
  'lua_pushlightuserdata',
  'lua_pushlstring',
  'lua_pushnil',
  'lua_pushnumber',
  'lua_pushvalue',
  'lua_rawget',
  'lua_rawgeti',
  'lua_rawset',
  'lua_rawseti',
  'lua_remove',
  'lua_replace',
  'lua_setfield',
  'lua_settop',
  'lua_toboolean',
  'lua_tointeger',
  'lua_tolstring',
  'lua_tonumber',
  'lua_type',
] as const;

type Interface = Readonly<Record<(typeof names)[number], (...args: number[]) => number>>;

export interface LuaBinary {
  readonly lua: Interface;
  /** All of Lua's memory. The view is replaced whenever the memory has grown. */
  readonly bytes: () => Buffer;
  /** Makes a JavaScript function callable as a `lua_CFunction`, and returns its pointer. */
  readonly expose: (body: (state: number) => number) => number;
}

/** The value that Emscripten throws for C's longjmp, which Lua uses to unwind to a `pcall`. */
const longJump = Infinity;

let compiled: WebAssembly.Module | undefined;

function compile(): WebAssembly.Module {
  const path = createRequire(import.meta.url).resolve('wasmoon-lua5.1/dist/liblua5.1.wasm');
  return new WebAssembly.Module(readFileSync(path));
}

/** Starts a new Lua instance with its own memory. */
export function startLua(): LuaBinary {
  compiled ??= compile();
  const { exports } = new WebAssembly.Instance(
    compiled,
    imports(compiled, () => machine),
  );
  const call = (name: string, ...args: number[]) =>
    (exports[name] as (...args: number[]) => number)(...args);
  const memory = exports['memory'] as WebAssembly.Memory;
  const table = exports['__indirect_function_table'] as WebAssembly.Table;
  let bytes = Buffer.from(memory.buffer);
  const machine: Machine = { call, memory, table };
  call('emscripten_stack_init');
  call('__wasm_call_ctors');
  return {
    lua: Object.fromEntries(names.map((name) => [name, exports[name]])) as Interface,
    bytes: () => (bytes.buffer === memory.buffer ? bytes : (bytes = Buffer.from(memory.buffer))),
    expose(body) {
      const pointer = table.grow(1);
      table.set(pointer, asLuaFunction(body));
      return pointer;
    },
  };
}

interface Machine {
  readonly call: (name: string, ...args: number[]) => number;
  readonly memory: WebAssembly.Memory;
  readonly table: WebAssembly.Table;
}

/** The few imports that Lua needs. Files, processes and time zones are not available. */
function imports(module: WebAssembly.Module, machine: () => Machine): WebAssembly.Imports {
  const offered: Record<string, (...args: number[]) => number | undefined> = {
    // A call inside C's setjmp. It catches a longjmp, and rethrows every other error.
    invoke_vii(pointer = 0, first = 0, second = 0) {
      const { call, table } = machine();
      const stack = call('emscripten_stack_get_current');
      try {
        (table.get(pointer) as (first: number, second: number) => void)(first, second);
      } catch (error) {
        call('_emscripten_stack_restore', stack);
        if (error !== longJump) throw error;
        call('setThrew', 1, 0);
      }
      return undefined;
    },
    _emscripten_throw_longjmp() {
      // oxlint-disable-next-line typescript/only-throw-error -- the signal is a number
      throw longJump;
    },
    emscripten_resize_heap(size = 0) {
      const { memory } = machine();
      try {
        memory.grow(Math.ceil((size - memory.buffer.byteLength) / 65_536));
        return 1;
      } catch {
        return 0;
      }
    },
    // The environment is empty.
    environ_sizes_get(count = 0, size = 0) {
      const view = new DataView(machine().memory.buffer);
      view.setUint32(count, 0);
      view.setUint32(size, 0);
      return 0;
    },
    environ_get: () => 0,
    // Only functions such as `os.time` would call this, and scripts have no `os`.
    emscripten_date_now: () => 0,
  };
  const found: Record<string, Record<string, WebAssembly.ImportValue>> = {};
  for (const { module: space, name } of WebAssembly.Module.imports(module)) {
    (found[space] ??= {})[name] = offered[name] ?? refused(name);
  }
  return found;
}

const refused = (name: string) => () => {
  throw new Error(`Lua asked its host for ${name}, which scripts cannot reach`);
};

/**
 * A WebAssembly table can hold only WebAssembly functions. These bytes are a module that wraps a
 * JavaScript function: it re-exports its import `e.f`, of type (i32) → i32.
 */
const passOn = new Uint8Array(
  [
    [0, 97, 115, 109, 1, 0, 0, 0],
    [1, 6, 1, 96, 1, 127, 1, 127],
    [2, 7, 1, 1, 101, 1, 102, 0, 0],
    [7, 5, 1, 1, 102, 0, 0],
  ].flat(),
);

function asLuaFunction(body: (state: number) => number): unknown {
  const module = new WebAssembly.Module(passOn);
  return new WebAssembly.Instance(module, { e: { f: body } }).exports['f'];
}
