/** The rules about several files at once: entry points of modules, and import cycles. */
import { nestedModules, resolve } from './layers.ts';
import { importsOf, lineOf, type Finding, type Source } from './source.ts';

/** The first that fits is a file's module; deeper folders belong to it. */
const modules = [
  new RegExp(`^(?:${nestedModules.join('|')})/`),
  /^sim\/(?:cli\/[^/]+|history\/formats)\//,
  /^(?:sim|protocols)\/[^/]+\//,
  /^invariants\/history\//,
  /^(?:sim|protocols|invariants)\//,
];

/** Lists of events decode the bytes of programs, also where no program has been loaded. */
const decoders = /^sim\/programs\/(?:cluster\/reports\/description|wire\/(?:encoded|message))\.ts$/;

/** A run of a protocol evaluates these folders, so they load programs only on demand. */
const withoutPrograms = /^sim\/(?:report|pipeline|load)\//;

/** Entered beside `index.ts`, because they are loaded apart from the rest of their module. */
const otherEntryPoints = [
  decoders,
  /^protocols\/.*(?:\/entry|\/panel|\.generated)\.ts$/,
  // The viewer tells a run by its steps, and `index.ts` would add Node's modules.
  /^sim\/report\/story\/steps\/index\.ts$/,
  // The terminal loads no engine.
  /^sim\/history\/polling\.ts$/,
  /^sim\/cli\/[^/]+\/command\.ts$/,
  /^sim\/programs\/(?:maelstrom|maelstrom\/adapter|replicas)\/entry\.ts$/,
  /^sim\/programs\/node\/(?:observe|bridge|inside\/http2\/hpack)\.ts$/,
  // The realm of the simulated Node.js bundles these, and `index.ts` would add the whole engine.
  /^sim\/programs\/machine\/(?:disk|net)\/.*\.ts$/,
  /^sim\/programs\/machine\/differences\.ts$/,
  /^sim\/programs\/machine\/(?:call-order|clocks|gateway-page|harsh|part|restarts|short-text)\.ts$/,
  /^sim\/engine\/(?:equal|simulator-bug)\.ts$/,
  /^sim\/programs\/stand-ins\/(?:host|real\/(?:bson|mysql-protocol)|s3\/address)\.ts$/,
  /^sim\/programs\/stand-ins\/postgres.*\/(?:messages|statements|texts)\.ts$/,
];

export function checkBoundaries(files: readonly Source[]): Finding[] {
  return [
    ...files.flatMap(checkEntryPoints),
    ...files.flatMap(checkPrograms),
    ...checkCycles(files),
  ];
}

function moduleOf(path: string): string | undefined {
  return modules.map((one) => one.exec(path)?.[0]).find((found) => found !== undefined);
}

function targetsOf(file: Source): { line: number; target: string }[] {
  return importsOf(file)
    .filter(({ specifier }) => specifier.startsWith('.'))
    .map(({ line, specifier }) => ({ line, target: resolve(file.path, specifier) }));
}

/** Tests and scripts are in no module, and may look at the inside of any. */
function checkEntryPoints(file: Source): Finding[] {
  const { path, text, code } = file;
  const own = moduleOf(path);
  if (own === undefined) return [];
  const stars = Array.from(code.matchAll(/\bexport\s+(?:type\s+)?\*\s+from\b/g), ({ index }) => ({
    path,
    line: lineOf(text, index),
    message: 'list the names that are exported',
  }));
  const deepImports = targetsOf(file).flatMap(({ line, target }) => {
    const folder = moduleOf(target) ?? own;
    const entry = `${folder}index.ts`;
    if (folder === own || target === entry || otherEntryPoints.some((one) => one.test(target)))
      return [];
    return [{ path, line, message: `import it from ${entry}, not from ${target}` }];
  });
  return [...stars, ...deepImports];
}

function checkPrograms(file: Source): Finding[] {
  const { path } = file;
  if (!withoutPrograms.test(path)) return [];
  return importsOf(file).flatMap(({ line, specifier, values, isStatic }) => {
    const target = resolve(path, specifier);
    const isForbidden = target.startsWith('sim/programs/') && !decoders.test(target);
    if (!isForbidden || !isStatic || values.length === 0) return [];
    return [{ path, line, message: `load ${target} with import(), or ask the NodeKind` }];
  });
}

/** Imports of types and `import()` count too. */
function checkCycles(files: readonly Source[]): Finding[] {
  const unseen = new Map(files.map((file) => [file.path, targetsOf(file)]));
  const follow = (path: string, before: readonly string[]): Finding[] => {
    const targets = unseen.get(path) ?? [];
    unseen.delete(path);
    const trail = [...before, path];
    return targets.flatMap(({ line, target }) => {
      if (!trail.includes(target)) return follow(target, trail);
      const cycle = [...trail.slice(trail.indexOf(target)), target].join(' > ');
      return [{ path, line, message: `an import cycle: ${cycle}` }];
    });
  };
  return files.flatMap(({ path }) => follow(path, []));
}
