/**
 * The code of one program: its own files and those of its packages, each a separate module as in
 * Node. Static imports are compiled up front. Dynamic ones are resolved at run time.
 */
import { existsSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { cached } from './bundle-cache.ts';
import { instrument, type Site } from '../coverage/index.ts';
import type { Program, Source, Sources } from '../inside/running.ts';
import type { Realm } from '../realm.ts';
import { asHost, noteRead } from '../runtime.ts';
import { BundleError } from '../../machine/index.ts';
import { observePath, withHiddenImports, type Text } from './build.ts';
import { BUNDLER_URL, bundleWaiting, bundleWhole, type WaitingImports } from './bundle.ts';
import { buildInChild } from './child-build.ts';
import { foldersFor, type Command } from './command.ts';
import { convert, convertCached, redeclaresParameter } from './convert.ts';
import { graphOf, importedPath, withDependents, type Listed } from './graph.ts';
import { callHasher } from './hash-thread.ts';
import { listInputs } from './inputs.ts';
import { packageOf, pathOf, placeOf, type Folders } from './located.ts';
import { listObstacles } from './obstacles.ts';
import { withOpenPrototypes } from './prototypes.ts';

const standInsPath = fileURLToPath(new URL('../../stand-ins/', import.meta.url));
/** Node treats a file without an extension, such as `bin/www`, as JavaScript. */
const SCRIPT = /\.[cm]?[jt]sx?$|[\\/][^.\\/]+$/;
const made = new Map<string, Code>();

/** Returns the same `Code` until one of its files changes. */
export async function codeOf(file: string, realm: Realm, command?: Command): Promise<Code> {
  const key = JSON.stringify([file, command?.cwd, command?.preloads]);
  const known = made.get(key);
  if (known?.isCurrent === true) return known;
  if (!existsSync(file)) throw new BundleError(`Could not resolve "${file}"`);
  const code = new Code(realpathSync(file), realm, command);
  await code.prepare();
  made.set(key, code);
  return code;
}

/** For a class, whose loader cannot wait. It resolves `external` itself. */
export function codeNow(file: string, realm: Realm, external: readonly string[]): Code {
  const code = new Code(realpathSync(file), realm);
  code.countsFunctions = true;
  code.prepareNow(external);
  return code;
}

export class Code implements Sources {
  readonly folders: Folders;
  isClient = false;
  mayBeRaft = false;
  importsUdp = false;
  /** Its named functions get probes, as its error handlers do. */
  countsFunctions = false;
  /** Imports in the program's own files that cannot run in a simulation. */
  obstacles: readonly string[] = [];
  /** The files of Schism that it imports. They are evaluated once, for all of its processes. */
  readonly shared = new Set<Source>();
  private readonly preloaded: readonly string[];
  readonly file: string;
  readonly readAt: number = Date.now();
  readonly read = new Set<string>();
  readonly sites = new Set<Site>();
  private bundled: readonly string[] = [];
  private readonly realm: Realm;
  /** Schism's own files, which all incarnations share. */
  private readonly ours = new Set([observePath]);
  private waiting = new Set<string>();
  private readonly listed = new Map<string, Listed>();
  private readonly texts = new Map<string, Text>();
  private readonly sources = new Map<string, Source>();
  private readonly paths = new Map<string, string>();
  private readonly resolved = new Map<string, Map<string, Source | null>>();
  private readonly changed = new Map<string, number | undefined>();

  constructor(file: string, realm: Realm, command?: Command) {
    this.file = file;
    this.preloaded = command?.preloads.map((path) => realpathSync(path)) ?? [];
    this.realm = realm;
    this.folders = foldersFor(file, command);
  }
  get main(): Source {
    return this.sourceAt(this.file);
  }
  /** Whether the code of `main` returns a promise because of a top-level await. */
  get waits(): boolean {
    return this.waiting.has(this.file);
  }
  /** Each preload, and whether its code returns a promise because of a top-level await. */
  get preloads(): (readonly [Source, boolean])[] {
    return this.preloaded.map((path) => [this.sourceAt(path), this.waiting.has(path)]);
  }
  get isCurrent(): boolean {
    return [...this.changed].every(([path, time]) => changeOf(path) === time);
  }
  /** Everything on disk that its processes have depended on so far. */
  get files(): string[] {
    return [
      ...listInputs([...this.sources.keys(), ...this.bundled], this.folders[0]),
      ...this.read,
    ];
  }
  get observingFiles(): string[] {
    const imports = (path: string) => [...(this.listed.get(path)?.imports.values() ?? [])];
    const isOwn = ({ isOurs, package: name }: Source) => !isOurs && name === null;
    return [...this.sources].flatMap(([path, source]) =>
      isOwn(source) || imports(path).includes(observePath) ? [path] : [],
    );
  }

  async prepare(): Promise<void> {
    const { file, folders, listed, texts } = this;
    // All state of a stand-in is created by `start`, so its code can be shared.
    const starts = file.startsWith(standInsPath) ? [file.replace(/main(?=\.\w+$)/, 'start')] : [];
    const key = `program ${[file, ...this.preloaded].join()} ${folders.join()}`;
    const built = await cached(key, () => this.build(starts));
    this.isClient = built.isClient;
    this.mayBeRaft = built.mayBeRaft;
    this.importsUdp = built.importsUdp;
    this.obstacles = built.obstacles;
    this.bundled = built.bundled;
    for (const [path, text] of built.texts) texts.set(path, text);
    for (const [path, isModern, imports] of built.listed) {
      listed.set(path, { isModern, imports: new Map(imports) });
    }
    for (const start of starts) {
      this.ours.add(start);
      this.shared.add(this.sourceAt(start));
    }
    this.waiting = new Set(built.inside);
    for (const [, imported] of this.edges) {
      const source = this.sourceAt(imported);
      if (source.isOurs) this.shared.add(source);
    }
    this.compileOwn();
  }

  prepareNow(external: readonly string[]): void {
    const { file, folders } = this;
    this.waiting = withDependents(this.discover(file, external), this.edges);
    if (this.waits) {
      const given = [file, folders, this.importsOf(this.waiting), true];
      this.texts.set(file, buildInChild(BUNDLER_URL, 'bundleWaiting', [given])[0] as Text);
    }
    this.compileOwn();
  }

  /** A debugger sets its breakpoints before anything runs. */
  private compileOwn(): void {
    for (const path of this.listed.keys()) {
      const source = this.sourceAt(path);
      if (source.package === null && this.texts.has(path)) source.compiled();
    }
  }

  /** All the work of esbuild, as a value that the disk cache can hold. */
  private async build(starts: readonly string[]) {
    const { file, folders, listed, texts } = this;
    const bundled: string[] = [];
    for (const start of starts) {
      const { inputs, ...text } = await bundleWhole(start, folders);
      texts.set(start, text);
      bundled.push(...inputs);
    }
    const entries = [file, ...this.preloaded];
    const waiting = entries.flatMap((entry) => this.discover(entry, starts));
    const inside = withDependents(waiting, this.edges);
    for (const entry of entries.filter((one) => inside.has(one))) {
      texts.set(entry, await bundleWaiting(entry, folders, this.importsOf(inside)));
    }
    const value = {
      isClient: this.isClient,
      mayBeRaft: this.mayBeRaft,
      importsUdp: this.importsUdp,
      obstacles: starts.length > 0 ? [] : listObstacles(listed, folders),
      inside: [...inside],
      bundled,
      texts: [...texts],
      listed: [...listed].map(([path, one]) => [path, one.isModern, [...one.imports]] as const),
    };
    return { value, files: listInputs([...listed.keys(), ...bundled], folders[0]) };
  }
  /** The imports by which these files refer to each other. */
  private importsOf(files: ReadonlySet<string>): WaitingImports {
    const namesIn = (path: string) =>
      [...(this.listed.get(path)?.imports ?? [])].flatMap(([name, to]) =>
        files.has(to) ? [name] : [],
      );
    return Object.fromEntries([...files].map((path) => [path, namesIn(path)]));
  }
  private get edges(): (readonly [importer: string, imported: string])[] {
    return [...this.listed].flatMap(([path, { imports }]) =>
      [...imports.values()].map((other) => [path, other] as const),
    );
  }

  /** Converts a file and all that it imports. Returns the files that have a top-level await. */
  private discover(file: string, external: readonly string[] = []): string[] {
    const { files, isClient, mayBeRaft, importsUdp } = graphOf(file, this.folders, external);
    this.isClient ||= isClient;
    this.mayBeRaft ||= mayBeRaft;
    this.importsUdp ||= importsUdp;
    const fresh = [...files].filter(([path]) => !this.listed.has(path));
    for (const [path, one] of fresh) this.listed.set(path, one);
    const paths = fresh
      .filter(([path, { isModern }]) => SCRIPT.test(path) && (isModern || !this.isPlain(path)))
      .map(([path]) => path);
    for (const [path, text] of convert(paths, this.folders[0])) this.texts.set(path, text);
    return paths.filter((path) => !this.texts.has(path));
  }
  private isPlain(path: string): boolean {
    return (
      /\.c?js$/.test(path) && (packageOf(path, this.folders) !== null || redeclaresParameter(path))
    );
  }

  resolve(name: string, from: string): Source | null {
    let known = this.resolved.get(from);
    if (known === undefined) this.resolved.set(from, (known = new Map()));
    let source = known.get(name);
    if (source === undefined) {
      const path = asHost(() => this.lookUp(name, from));
      known.set(name, (source = path === null ? null : this.sourceAt(path)));
    }
    return source;
  }
  private lookUp(asked: string, place: string): string | null {
    const real = (one: string) => this.paths.get(one) ?? pathOf(one, this.folders);
    const from = real(place);
    const listed = this.listed.get(from);
    const named = listed?.imports.get(asked);
    if (named !== undefined) return named;
    const written = asked.replace(/^import:/, '');
    const simulated = /^(?:[./]|file:)/.test(written)
      ? decodeURI(new URL(written, `file://${place}`).pathname)
      : null;
    if (simulated !== null && !simulated.startsWith('/app/')) return null;
    // The module may be missing now, and appear later.
    if (simulated !== null) this.read.add(real(simulated)).add(dirname(real(simulated)));
    const name = simulated === null || written.startsWith('.') ? written : real(simulated);
    const imported = () => importedPath(name, from, this.folders[0]);
    // Decorator metadata imports names that the import graph treated as types.
    const isImport = written !== asked || (listed?.isModern === true && /\.m?tsx?$/.test(from));
    const first = isImport && simulated === null ? imported() : null;
    try {
      return first ?? createRequire(from).resolve(name);
    } catch (error) {
      const isAbsent = (error as { code?: string }).code === 'MODULE_NOT_FOUND';
      return isAbsent && this.isPlain(from) && simulated === null ? null : imported();
    }
  }

  fromText(place: string, text: string): Source {
    const value = valueOf(extname(place), Buffer.from(text));
    const code = value === null ? text.replace(/^#!/, '//') : `module.exports = ${value};`;
    const compile = () => this.realm.compile({ code, file: place, folders: this.folders });
    return {
      place,
      isOurs: false,
      package: null,
      isModern: false,
      compiled: () => asHost(compile),
      callHasher: () => new Uint8Array(),
    };
  }

  private sourceAt(path: string): Source {
    const known = this.sources.get(path);
    if (known !== undefined) return known;
    const { folders, listed } = this;
    const place =
      path === observePath ? '/app/node_modules/schism/observe.js' : placeOf(path, folders);
    const isOurs = this.ours.has(path);
    let program: Program | undefined;
    const compile = () => {
      const text = this.textOf(path, place);
      source.isModern = listed.get(path)?.isModern ?? isOurs;
      const code = source.isModern ? `"use strict";${text.code}` : text.code;
      const bundle = { ...text, code: withHiddenImports(code), file: place, folders };
      if (!SCRIPT.test(path)) return this.realm.compile(bundle);
      if (source.package !== null) bundle.code = withOpenPrototypes(bundle.code);
      return this.realm.compile(instrument(bundle, path, this.sites, this.countsFunctions));
    };
    const source: Source & { isModern: boolean } = {
      place,
      isOurs,
      package: isOurs ? null : packageOf(path, folders),
      isModern: false,
      compiled: () => (program ??= asHost(compile)),
      text: () => asHost(() => this.textOf(path, place).code),
      callHasher: (call) => asHost(() => callHasher(path, call)),
    };
    this.sources.set(path, source);
    this.changed.set(path, changeOf(path));
    this.paths.set(place, path);
    return source;
  }

  private textOf(path: string, place: string): Text {
    const ready = this.texts.get(path);
    if (ready !== undefined) return ready;
    const bytes = readFileSync(path);
    const value = valueOf(extname(path), bytes);
    if (value !== null) noteRead(path);
    if (value !== null) return { code: `module.exports = ${value};` };
    const code = bytes.toString().replace(/^#!/, '//');
    // Node treats any unknown extension as CommonJS, as in .sequelizerc.
    if (!SCRIPT.test(path)) return { code };
    const isListed = this.listed.has(path);
    const mayImport = isListed
      ? /^(?![ \t]*(?:\/?\*|\/\/)).*\bimport\s*\(/m
      : /(?:^|[;}])\s*(?:import|export)\b|\bimport\s*\(/m;
    if (this.isPlain(path) && this.listed.get(path)?.isModern !== true && !mayImport.test(code))
      return { code };
    // Following the imports of each compiled migration would read the whole ORM again. Only the
    // graph resolves Schism's own modules to those of this process.
    const isCommonJs =
      /\.c?js$/.test(path) &&
      /\bexports\b/.test(code) &&
      !mayImport.test(code) &&
      !code.includes('schism');
    const [root] = this.folders;
    let failure = `${place} has a top-level await, so it must be imported with a string literal`;
    try {
      if (!isListed && !isCommonJs) this.discover(path);
    } catch (error) {
      // An unresolved import is reported when the program loads it.
      if (!(error instanceof BundleError)) throw error;
    }
    try {
      const text = this.texts.get(path) ?? convertCached(path, root);
      if (text !== undefined) return text;
    } catch (error) {
      if (!(error instanceof BundleError)) throw error;
      failure = error.message.replaceAll(path, place);
    }
    return { code: `throw new SyntaxError(${JSON.stringify(failure)});` };
  }
}

const changeOf = (path: string) => statSync(path, { throwIfNoEntry: false })?.mtimeMs;

/** The expression that a data file exports; null for a file of code. */
function valueOf(ending: string, bytes: Buffer): string | null {
  if (ending === '.json') return `JSON.parse(${JSON.stringify(bytes.toString().trim())})`;
  if (ending === '.txt') return JSON.stringify(bytes.toString());
  return ending === '.wasm' ? `Buffer.from("${bytes.toString('base64')}", "base64")` : null;
}
