/** Compiles the user's module for the realm of the simulated Node.js. */
import { readFileSync } from 'node:fs';
import { agreement, termination } from '../../invariants/index.ts';
import { contentHash, jointMembershipChanges, membershipChanges } from '../engine/index.ts';
import { codeNow, getRealmNow, HeapWatch } from '../programs/node/index.ts';
import type { Instrumented, Realm, Shared, Source } from '../programs/node/index.ts';
import type { Builtins } from './values.ts';

export interface ClassCode {
  /** The module's path as the scenario has it. */
  readonly name: string;
  /** Its path in stack frames. */
  readonly file: string;
  readonly text: string;
  /** It or one of its imports has a top-level await. */
  readonly waits: boolean;
  readonly realm: Realm;
  readonly builtins: Builtins;
  /** Each node evaluates all packages for itself, except the module's `sharedPackages`. */
  readonly shared: Shared;
  readonly folders: readonly string[];
  /** What the code gets in place of some packages, by name. */
  readonly replaced: Map<string, Source>;
  readonly heap: HeapWatch;
  readonly instrumented: Instrumented;
  isCurrent(): boolean;
}

const ENGINE = 'schism/engine';
/** The values of that path which serve a module's nodes, requests and invariants. */
const engine = Object.freeze({
  agreement,
  contentHash,
  jointMembershipChanges,
  membershipChanges,
  termination,
});
const BUILTINS = 'return { Promise, Map, Set, Date, RegExp, object: () => ({}), array: () => [] };';

/** A package with these exports, and no file. */
export function sourceWith(name: string, exports: object): Source {
  return {
    place: `/app/node_modules/${name}.js`,
    package: null,
    isOurs: true,
    isModern: true,
    compiled: () => (_exports, _require, module) => Object.assign(module as object, { exports }),
    callHasher: () => new Uint8Array(),
  };
}

/** A property of `scenarios` asks for each value, and `text` may read the file. */
const sizes = new WeakMap<Source, number>();

/** The characters of source in these files, by package. */
export function packageSizesOf(files: readonly Source[]): Map<string, number> {
  const byPackage = new Map<string, number>();
  for (const file of files) {
    if (file.package === null) continue;
    const size = sizes.get(file) ?? file.text?.().length ?? 0;
    sizes.set(file, size);
    byPackage.set(file.package, (byPackage.get(file.package) ?? 0) + size);
  }
  return byPackage;
}

/** Throws a `BundleError` for code that does not compile. */
export function compileClass(name: string, path: string): ClassCode {
  const realm = getRealmNow();
  const code = codeNow(path, realm, [ENGINE]);
  const replaced = new Map([[ENGINE, sourceWith(ENGINE, engine)]]);
  const sources: Shared['sources'] = {
    main: code.main,
    read: code.read,
    observingFiles: [],
    resolve: (asked, from) => replaced.get(asked) ?? code.resolve(asked, from),
    fromText: (place, text) => code.fromText(place, text),
  };
  return {
    name,
    file: code.main.place.slice('/app/'.length),
    text: readFileSync(path, 'utf8'),
    waits: code.waits,
    realm,
    builtins: realm.compile({ code: BUILTINS, file: 'schism:builtins' })() as Builtins,
    shared: { sources, keeper: null, packages: new Set() },
    replaced,
    folders: code.folders,
    heap: new HeapWatch(),
    instrumented: code,
    isCurrent: () => code.isCurrent,
  };
}
