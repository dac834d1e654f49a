/**
 * Runs the scripts of all servers in a process. Each is compiled once and leaves no state behind.
 */
import { errorReply, type Reply } from '../reply.ts';
import { bitFunctions } from './bit.ts';
import { jsonFunctions } from './json.ts';
import { globals, LuaMachine, registry, type HostFunction } from './machine.ts';
import { messagePackFunctions } from './message-pack.ts';
import { prelude } from './prelude.ts';
import { randomFunctions } from './random.ts';
import { redisFunctions } from './redis-functions.ts';
import { structFunctions } from './struct.ts';
import { toReply } from './values.ts';
import type { Host } from './host.ts';

export interface Script {
  readonly source: string;
  readonly sha: string;
}

/** The interpreter is replaced once it holds this many compiled scripts. */
const maxScripts = 5000;

export class Interpreter {
  private readonly machine = new LuaMachine();
  private readonly compiled = new Map<string, number>();
  private readonly realGlobals: number;
  private readonly locate: number;
  private host: Host | undefined;

  constructor() {
    const { machine } = this;
    const { lua, state } = machine;
    const failure = machine.load(prelude, '=prelude');
    if (failure !== undefined) throw new Error(`the Lua prelude failed: ${failure}`);
    this.pushLibraries();
    if (lua.lua_pcall(state, 1, 3, 0) !== 0) {
      throw new Error(`the Lua prelude failed: ${machine.text(-1)}`);
    }
    this.locate = lua.luaL_ref(state, registry);
    this.realGlobals = lua.luaL_ref(state, registry);
    lua.lua_replace(state, globals);
  }

  /** False if the interpreter is full, or if a script was interrupted while it ran. */
  get isUsable(): boolean {
    return this.host === undefined && this.compiled.size < maxScripts;
  }

  private pushLibraries(): void {
    const libraries: Readonly<
      Record<string, Readonly<Record<string, HostFunction | number | string | null>>>
    > = {
      redis: redisFunctions(() => this.current()),
      cjson: jsonFunctions(),
      cmsgpack: messagePackFunctions(),
      struct: structFunctions(),
      bit: bitFunctions(),
      math: randomFunctions(() => this.current()),
    };
    const { machine } = this;
    const { lua, state } = machine;
    lua.lua_createtable(state, 0, 6);
    for (const [library, entries] of Object.entries(libraries)) {
      lua.lua_createtable(state, 0, 32);
      for (const [name, entry] of Object.entries(entries)) {
        if (typeof entry === 'function') machine.pushFunction(entry);
        else if (typeof entry === 'number') lua.lua_pushnumber(state, entry);
        else if (entry === null) lua.lua_pushlightuserdata(state, 0);
        else machine.pushText(entry);
        machine.setField(-2, name);
      }
      machine.setField(-2, library);
    }
  }

  private current(): Host {
    if (this.host === undefined) throw new Error('a script is running without a server');
    return this.host;
  }

  /** Compiles a script if it is new. Returns the error message if that fails. */
  compile({ source, sha }: Script): string | undefined {
    if (this.compiled.has(sha)) return undefined;
    // The first line may name the engine: `#!lua flags=no-writes`.
    const code = source.replace(/^#![^\n]*/, '');
    const failure = this.machine.load(code, '@user_script');
    if (failure !== undefined) return failure;
    this.compiled.set(sha, this.machine.lua.luaL_ref(this.machine.state, registry));
    return undefined;
  }

  /** Runs a compiled script. */
  run(script: Script, keys: readonly string[], args: readonly string[], host: Host): Reply {
    const { machine } = this;
    const { lua, state } = machine;
    lua.lua_rawgeti(state, registry, this.locate);
    lua.lua_rawgeti(state, registry, this.realGlobals);
    this.pushTexts(keys);
    machine.setField(-2, 'KEYS');
    this.pushTexts(args);
    machine.setField(-2, 'ARGV');
    machine.pop();
    lua.lua_rawgeti(state, registry, this.compiled.get(script.sha) ?? 0);
    this.host = host;
    const failed = lua.lua_pcall(state, 0, 1, 1) !== 0;
    const reply = failed ? this.failure(script.sha) : toReply(machine);
    lua.lua_settop(state, 0);
    this.host = undefined;
    return reply;
  }

  private pushTexts(texts: readonly string[]): void {
    const { machine } = this;
    machine.lua.lua_createtable(machine.state, texts.length, 0);
    for (const [index, text] of texts.entries()) {
      machine.pushText(text);
      machine.lua.lua_rawseti(machine.state, -2, index + 1);
    }
  }

  /** Turns the error on the stack into a reply that names its location in the script. */
  private failure(sha: string): Reply {
    const { machine } = this;
    const field = (name: string) => {
      machine.getRawField(-1, name);
      const text = machine.text(-1);
      machine.pop();
      return text;
    };
    const text = field('err') ?? 'ERR unknown error';
    const place = field('source');
    const where = place === undefined ? '' : `, on ${place}:${field('line')}`;
    return errorReply(`${text} script: ${sha}${where}.`);
  }
}
