/** Who may import whom: the table, and the check of one file against it. */
import { importsOf, type Finding, type Source } from './source.ts';

/** A row of the table. Every folder may import itself. */
export interface Layer {
  readonly folder: string;
  /** Folders and files; with `type ` before it, only their types; with `pure `, also `pure`. */
  readonly may: readonly string[];
  /** Packages of others. */
  readonly packages?: readonly string[];
  /** Knows no Node built-in, so that it runs in a browser. */
  readonly browser?: true;
}

/** What protocols and invariants may call of the engine: assertions, copies, hashes, facts. */
const pureNames =
  'clone|pick|merged|deepFreeze|hex32|finish|exactText|isObject|isEqual|canonical|' +
  'isMapping|isUnnamed|longestTimeoutUs|ModuleError|vacuousBy';
const pure = new RegExp(`^(?:assert\\w*|\\w*[hH]ash\\w*|mix\\w*|runFact|${pureNames})$`);
const contract = ['pure sim/engine'];
const everything = ['sim', 'protocols', 'invariants'];
/** The modules that lie in a folder of `sim/`, by that folder. */
const nested = {
  support: 'io values threads package test-runner suggest syntax look',
  trace: 'metrics',
  search: 'model-checker',
  shrink: 'loop steps',
  programs: 'machine node linux stand-ins wire compose maelstrom replicas cluster story',
  load: 'registry run',
  report: 'story viewer',
  frontends: 'simulate property try campaign action advice vitest',
};
export const nestedModules = Object.entries(nested).flatMap(([folder, names]) =>
  names.split(' ').map((name) => `sim/${folder}/${name}`),
);
const sim = (names: string) =>
  names
    .split(' ')
    .map((name) => nestedModules.findLast((one) => one.endsWith(`/${name}`)) ?? `sim/${name}`);

/** The layers, from the bottom up. A folder that is not here may not exist. */
export const layers: readonly Layer[] = [
  { folder: 'sim/support/package', may: [] },
  { folder: 'sim/support/suggest', may: [], packages: ['fastest-levenshtein'], browser: true },
  { folder: 'sim/support/look', may: [], browser: true },
  { folder: 'sim/support/syntax', may: [], packages: ['acorn', 'acorn-walk'], browser: true },
  {
    folder: 'sim/support/io',
    may: sim('suggest'),
    packages: ['@exodus/bytes'],
  },
  { folder: 'sim/support/test-runner', may: sim('io') },
  { folder: 'sim/support/threads', may: sim('package io'), packages: ['tsx'] },
  { folder: 'sim/engine', may: [], packages: ['seedrandom'], browser: true },
  { folder: 'sim/support/values', may: ['sim/engine'], packages: ['zod'], browser: true },
  { folder: 'sim/faults', may: sim('values engine'), packages: ['zod'], browser: true },
  { folder: 'sim/progress', may: sim('faults values engine'), browser: true },
  { folder: 'sim/reasons', may: sim('values engine'), browser: true },
  { folder: 'sim/history', may: ['sim/engine'], browser: true, packages: ['jsonc-parser'] },
  { folder: 'protocols/common', may: contract, browser: true },
  { folder: 'protocols', may: ['protocols/common', ...contract], browser: true },
  {
    folder: 'invariants',
    may: [...contract, 'sim/history', 'protocols/common'],
    browser: true,
  },
  {
    folder: 'sim/scenario',
    may: sim('progress reasons faults history values suggest engine'),
    packages: ['zod', 'yaml'],
  },
  {
    folder: 'sim/rules',
    may: sim('scenario reasons faults syntax values engine'),
    packages: ['acorn'],
  },
  {
    folder: 'sim/programs/compose',
    may: sim('scenario engine io'),
    packages: ['dockerfile-ast', 'unbash', 'which', 'yaml', 'zod'],
  },
  { folder: 'sim/programs/machine', may: ['type sim/scenario', 'sim/engine'] },
  {
    folder: 'sim/programs/node',
    may: sim('machine compose scenario engine io package syntax'),
    packages: [
      '@stdlib',
      'acorn',
      'acorn-walk',
      'esbuild',
      'istanbul-lib-coverage',
      'istanbul-lib-report',
      'istanbul-reports',
      'readable-stream',
      'undici',
      'web-streams-polyfill',
    ],
  },
  {
    folder: 'sim/programs/stand-ins',
    may: ['sim/programs/node/observe.ts', 'sim/programs/node/bridge.ts', 'sim/engine/equal.ts'],
    packages: [
      '@electric-sql/pglite',
      '@rgrove/parse-xml',
      'aedes',
      'bson',
      'postal-mime',
      'smtp-server',
      'zod',
    ],
  },
  {
    folder: 'sim/programs/wire',
    may: sim('stand-ins machine node values'),
    packages: ['@msgpack/msgpack'],
  },
  { folder: 'sim/programs/stand-ins/check', may: sim('scenario'), packages: ['zod'] },
  {
    folder: 'sim/programs/stand-ins/postgres/host',
    may: sim('stand-ins machine node scenario engine io package'),
    packages: ['which'],
  },
  {
    folder: 'sim/programs/linux',
    may: sim('machine engine io'),
    packages: ['iced-x86', 'which'],
  },
  {
    folder: 'sim/programs/cluster',
    may: [
      ...sim('machine node linux stand-ins wire compose rules scenario values engine io'),
      'invariants',
    ],
    packages: ['pg-types', 'zod'],
  },
  {
    folder: 'sim/programs/maelstrom',
    may: [
      ...sim('cluster scenario faults history values engine'),
      'type sim/programs/node',
      'invariants',
    ],
    packages: ['zod'],
  },
  {
    folder: 'sim/programs/replicas',
    may: [...sim('cluster scenario faults values engine'), 'type sim/programs/node'],
    packages: ['zod'],
  },
  {
    folder: 'sim/classes',
    may: [
      ...sim('progress io machine node engine faults syntax values'),
      'invariants',
      'protocols/common',
    ],
    packages: ['zod', 'acorn'],
  },
  {
    folder: 'sim/compiled',
    may: ['type sim/scenario', 'sim/engine', 'invariants', 'protocols/common'],
    packages: ['zod'],
  },
  { folder: 'sim/trace/metrics', may: sim('faults engine') },
  {
    folder: 'sim/trace',
    may: ['type sim/scenario', ...sim('history values engine')],
    packages: ['@msgpack/msgpack', 'crc-32', 'immer', 'yaml', 'zod'],
  },
  {
    folder: 'sim/report/story',
    may: [
      ...sim('cluster wire trace metrics scenario faults history values engine io package'),
      'sim/progress',
      'protocols',
    ],
  },
  {
    folder: 'sim/programs/story',
    may: [
      ...sim('story cluster stand-ins wire maelstrom replicas'),
      ...sim('trace metrics scenario faults history values engine io'),
      'protocols',
    ],
  },
  {
    folder: 'sim/load/registry',
    may: [
      ...sim('scenario faults history engine cluster compose maelstrom compiled values io'),
      ...sim('classes progress replicas rules suggest syntax'),
      'sim/programs/story',
      'protocols',
      'invariants',
    ],
    packages: ['esbuild', 'tsx', 'zod'],
  },
  {
    folder: 'sim/advisor',
    may: sim('registry scenario trace faults history values engine'),
    packages: ['zod'],
  },
  {
    folder: 'sim/load/run',
    may: [
      ...sim('advisor registry cluster compiled trace scenario faults history values engine io'),
      'sim/progress',
      'type sim/classes',
      'type sim/reasons',
    ],
  },
  {
    folder: 'sim/evidence',
    may: sim(
      'progress advisor registry metrics trace scenario reasons faults history values engine io',
    ),
  },
  { folder: 'sim/search', may: sim('progress trace faults history engine') },
  { folder: 'sim/search/model-checker', may: sim('engine') },
  { folder: 'sim/shrink/loop', may: sim('engine') },
  { folder: 'sim/shrink/steps', may: sim('loop scenario search trace faults values engine') },
  {
    folder: 'sim/report/viewer',
    may: [
      ...sim('run registry compiled scenario search steps story faults trace engine package io'),
      ...sim('reasons values suggest look'),
      'protocols',
      'invariants',
    ],
    packages: ['preact', '@preact/signals', '@observablehq/plot', '@msgpack/msgpack', 'zod'],
  },
  {
    folder: 'sim/report',
    may: sim('viewer story steps registry trace scenario faults engine io'),
  },
  {
    folder: 'sim/play',
    may: sim('steps search run trace scenario progress faults engine package'),
  },
  {
    folder: 'sim/shrink',
    may: [
      ...sim('loop play report steps search run registry trace scenario progress faults'),
      ...sim('values engine threads io'),
    ],
  },
  {
    folder: 'sim/pipeline',
    may: [
      ...sim('play steps progress'),
      ...sim('report story shrink search model-checker run registry trace scenario faults'),
      ...sim('evidence rules reasons history values engine threads io package cluster'),
    ],
    packages: ['pure-rand', 'zod'],
  },
  {
    folder: 'sim/frontends/property',
    may: [
      ...sim('pipeline report shrink search run registry trace scenario faults history engine io'),
      ...sim('loop play steps progress evidence reasons classes node threads package'),
      'invariants',
    ],
    packages: ['fast-check', 'vitest'],
  },
  {
    folder: 'sim/frontends/advice',
    may: sim('advisor registry scenario metrics trace faults history values engine look'),
    packages: ['zod'],
  },
  {
    folder: 'sim/frontends/campaign',
    may: [
      ...sim('pipeline report story shrink run registry trace scenario faults engine io'),
      ...sim('play steps evidence reasons package values'),
    ],
    packages: ['bullmq', 'esbuild', 'ioredis', 'zod'],
  },
  {
    folder: 'sim/cli/terminal',
    may: [...sim('io package'), 'sim/history/polling.ts'],
    packages: ['commander'],
  },
  {
    folder: 'sim/cli',
    may: everything,
    packages: ['commander', 'open', 'tsx', 'yaml', 'zod'],
  },
  { folder: 'sim/frontends/action', may: ['sim/cli', 'sim/evidence', 'sim/support/package'] },
  {
    folder: 'sim/frontends/simulate',
    may: [
      ...sim('pipeline report story cluster compose run registry scenario search faults'),
      ...sim('shrink evidence reasons stand-ins values engine threads io'),
      'invariants',
    ],
    packages: ['zod'],
  },
  {
    folder: 'sim/frontends/try',
    may: [
      ...sim('simulate pipeline report compose test-runner cluster story run trace scenario'),
      ...sim('evidence reasons stand-ins wire'),
      ...sim('faults engine io'),
    ],
    packages: ['fast-check', 'yaml'],
  },
  {
    folder: 'sim/frontends/vitest',
    may: sim('registry scenario io'),
    packages: ['acorn', 'acorn-walk', 'esbuild', 'vitest', 'yaml'],
  },
  // What the package exports under its own name.
  { folder: 'sim/api', may: everything },
  {
    folder: 'sim/index.ts',
    may: [...sim('simulate classes cluster maelstrom replicas node stand-ins'), 'invariants'],
  },
];

/** Within a protocol's folder: what ties it to scenarios, which may know other protocols. */
const entries: Layer = {
  folder: 'an entry',
  may: ['protocols', 'invariants', ...sim('progress scenario faults engine')],
  packages: ['zod'],
  browser: true,
};

/** A monitor that called its protocol's code would share that code's errors. */
const ownInvariants: Layer = {
  folder: 'an invariant',
  may: [...contract, 'sim/history', 'invariants', 'protocols/common', 'type protocols'],
  browser: true,
};

/** Folders whose files may import anything: they are not part of what users install. */
const free = ['test', 'scripts', 'sim/support/types'];

/** The folders whose code must be the same run after run, on any machine. */
export const coreFolders = layers.filter((layer) => layer.browser).map(({ folder }) => folder);

/** The forbidden imports of one file. */
export function checkLayers(file: Source): Finding[] {
  if (free.some((folder) => isIn(file.path, folder))) return [];
  const layer = layerOf(file.path);
  if (layer === undefined) {
    return [{ path: file.path, line: 1, message: `its folder is not a layer; ${table}` }];
  }
  return importsOf(file).flatMap(({ line, specifier, values }) => {
    const message = specifier.startsWith('.')
      ? checkOwn(layer, file.path, resolve(file.path, specifier), values)
      : checkPackage(layer, specifier);
    return message === null ? [] : [{ path: file.path, line, message }];
  });
}

/** Whether a path is a folder, or lies in it. */
export function isIn(path: string, folder: string): boolean {
  return path === folder || path.startsWith(`${folder}/`);
}

const table = 'see the table in test/tidy/layers.ts';

function checkOwn(
  layer: Layer,
  path: string,
  target: string,
  values: readonly string[],
): string | null {
  if (!/\.tsx?$/.test(target)) return `imports ${target}: name the file with its extension .ts`;
  if (
    isIn(target, 'sim/cli') &&
    !['sim/cli', 'sim/frontends/action'].some((user) => isIn(path, user))
  ) {
    return `only sim/frontends/action may import ${target}; move it into sim/pipeline`;
  }
  // A module does not include the modules that lie in its folder.
  const inner = nestedModules.find((one) => isIn(target, one));
  const holds = (place: string) =>
    isIn(target, place) && (inner === undefined || place === 'sim' || isIn(place, inner));
  if (holds(layer.folder) && !isOtherProtocol(path, target)) return null;
  if (layer.may.some(holds)) return null;
  if (layer === ownInvariants && layerOf(target) === layer) return null;
  const may = (how: string) => layer.may.some((place) => isIn(`${how} ${target}`, place));
  if (may('pure') && values.every((name) => pure.test(name))) return null;
  const asTypes = may('type') || may('pure');
  if (asTypes && values.length === 0) return null;
  const what = asTypes ? `more than types of ${target}` : target;
  return `${layer.folder} may not import ${what}; ${table}`;
}

/** Protocols know each other only through `protocols/common` and their entries. */
function isOtherProtocol(path: string, target: string): boolean {
  const [root, own] = path.split('/');
  const [, other] = target.split('/');
  return root === 'protocols' && own !== other && other !== 'common';
}

function checkPackage(layer: Layer, specifier: string): string | null {
  if (specifier.startsWith('node:')) {
    if (layer.browser !== true) return null;
    return `${layer.folder} may not import ${specifier}: it also runs in a browser`;
  }
  const parts = specifier.split('/');
  const name = parts.slice(0, specifier.startsWith('@') ? 2 : 1).join('/');
  if (layer.packages?.some((one) => `${name}/`.startsWith(`${one}/`)) === true) return null;
  return `${layer.folder} may not import the package ${specifier}; ${table}`;
}

/** The deepest folder of the table that holds the file. */
function layerOf(path: string): Layer | undefined {
  if (/^protocols\/.*(?:\/(?:entry|api)[\w-]*|\.generated)\.ts$/.test(path)) return entries;
  if (/^protocols\/.*\/invariants\b/.test(path)) return ownInvariants;
  return layers
    .filter(({ folder }) => isIn(path, folder))
    .toSorted((a, b) => b.folder.length - a.folder.length)[0];
}

export function resolve(from: string, specifier: string): string {
  const parts = from.split('/').slice(0, -1);
  for (const part of specifier.split('/')) {
    if (part === '..') parts.pop();
    else if (part !== '.') parts.push(part);
  }
  return parts.join('/');
}
