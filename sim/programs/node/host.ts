/** Creates the single realm of this process, and prepares programs to run in it. */
import { basename } from 'node:path';
import type { Step } from '../compose/index.ts';
import { during } from '../../support/io/index.ts';
import { bundleInside, bundleInsideNow } from './bundle-inside.ts';
import { codeOf, cwdIn, type Command } from './code/index.ts';
import type { Instrumented } from './coverage/index.ts';
import type { TickCache } from './history.ts';
import { Incarnation } from './incarnation.ts';
import type { StartOptions, Shared } from './inside/running.ts';
import type { Executable, ProcessOptions } from '../machine/index.ts';
import { Realm } from './realm.ts';

let realm: Realm | null = null;
let bundling: Promise<Realm> | null = null;

export function getRealm(): Promise<Realm> {
  bundling ??= bundleInside().then((inside) => (realm ??= new Realm(inside)));
  return bundling;
}

export function getRealmNow(): Realm {
  return (realm ??= new Realm(bundleInsideNow()));
}

/** Only this runtime has compiled files that processes share, and code with probes. */
declare module '../machine/process.ts' {
  interface Executable {
    readonly shared?: Shared | null;
    readonly code?: Instrumented;
  }
  interface Process {
    readonly shared?: Shared | null;
  }
}

/** A program for the simulated Node.js. */
export interface CompiledProgram
  extends Executable, Pick<StartOptions, 'program' | 'file' | 'cwd'> {
  readonly realm: Realm;
  readonly shared: Shared | null;
  readonly before?: readonly (CompiledProgram & { readonly onFailure: number | undefined })[];
}

function start(this: CompiledProgram, options: ProcessOptions, cache: TickCache): Incarnation {
  const { realm: host, program, shared, file, folders, cwd } = this;
  const own = { program, shared, file, folders, ...(cwd !== undefined && { cwd }) };
  return Incarnation.begin(host, cache, { ...own, ...options });
}

/** Compiles a file. Each of its processes evaluates that code anew, packages included. */
export async function compileProgram(
  path: string,
  settings: Partial<Pick<StartOptions, 'env' | 'args'>> = {},
  command?: Command,
): Promise<CompiledProgram> {
  const host = await during('preparing the simulated Node.js', getRealm);
  const code = await during(`compiling ${basename(path)}`, () => codeOf(path, host, command));
  const { main, folders, isClient, mayBeRaft, importsUdp, obstacles } = code;
  const shared: Shared = { sources: code, keeper: null, packages: new Set() };
  const { preloads } = code;
  const program = (from = 0): unknown => {
    const [source, waits] = preloads[from] ?? [];
    if (source === undefined) return host.inside.evaluate(main, null);
    const next = () => program(from + 1);
    if (waits) return (host.inside.evaluate(source, main.place) as Promise<unknown>).then(next);
    host.inside.load(source, main.place);
    return next();
  };
  const cwd = command && { cwd: cwdIn(command, folders) };
  const common = { program: () => program(), shared, file: main.place, folders, ...cwd };
  const keeper = (shared.keeper = host.createKeeper({ ...common, ...settings }));
  for (const source of code.shared) {
    host.run(keeper, keeper.wall, 0, () => void host.inside.load(source, main.place));
    if (keeper.end?.error !== undefined) throw new Error(keeper.end.error);
  }
  const name = JSON.stringify([code.file, settings, command]);
  const inputs = { name, readAt: code.readAt, files: () => code.files };
  const traits = { isClient, mayBeRaft, importsUdp, obstacles };
  return { ...common, ...traits, realm: host, code, start, inputs };
}

/** The last process of a command, with those before it. */
export async function compileCommand(steps: readonly Step[]): Promise<CompiledProgram> {
  const all = [];
  for (const { file, env, args, onFailure, flags: _, ...command } of steps) {
    const given = { env, args };
    all.push({ ...(await compileProgram(file, given, command)), given, onFailure });
  }
  const isClient = all.some((one) => one.isClient);
  const obstacles = all.flatMap((one) => one.obstacles);
  return { ...(all.pop() as CompiledProgram), before: all, isClient, obstacles };
}
