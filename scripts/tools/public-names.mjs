// What the package exports, as the compiler sees it: names and their types.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

/** The checkout to read: the current folder, so that an earlier release can be read too. */
export const root = process.cwd();

/** The source of each import path. */
const sources = Object.entries(JSON.parse(readFileSync(join(root, 'package.json'))).exports)
  .filter(([, target]) => typeof target !== 'string')
  .flatMap(([subpath, target]) => {
    const path = subpath.replace('.', 'schism');
    const file = join(root, target.default.replace(/dist\/(.*)js$/, '$1ts'));
    const stars = path.includes('*') ? readdirSync(file.split('*')[0]).toSorted() : [''];
    return stars.map((star) => [path, file].map((text) => text.replace('*', star)));
  })
  .filter(([, file]) => existsSync(file));

const { config } = ts.readConfigFile(join(root, 'scripts/tsconfig.build.json'), ts.sys.readFile);
const { options } = ts.parseJsonConfigFileContent(config, ts.sys, join(root, 'scripts'));
// Without this, the order of a union's members depends on which file is checked first.
export const program = ts.createProgram(
  [...sources.map(([, file]) => file), join(root, 'sim/cli/program.ts')],
  { ...options, stableTypeOrdering: true },
);
export const checker = program.getTypeChecker();

/** Each export: its import path, name and symbol. */
export const exported = sources.flatMap(([path, file]) =>
  checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)))
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    .map((one) => {
      const symbol = one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one;
      return { path, name: one.name, symbol };
    }),
);

/** The documentation comment of a symbol, on one line. */
export function commentOf(symbol) {
  return ts.displayPartsToString(symbol.getDocumentationComment(checker)).replaceAll(/\s+/g, ' ');
}

/**
 * The structure of every export. `names` leads from an export to an index in `types`, whose entries
 * refer to each other by index. An entry is a string (a primitive or a literal), `{ union }`,
 * `{ name, of }` (an array, a tuple or a type of a library), or an object type. The `at` of an
 * object type only labels it in messages, so renaming a type changes nothing that is compared.
 */
export function publicTypes() {
  const [indices, labels, queue] = [new Map(), new Map(), []];
  const indexOf = (type, at) => {
    if (!indices.has(type)) indices.set(type, queue.push([type, at]) - 1);
    return indices.get(type);
  };
  const names = {};
  for (const { path, name, symbol } of exported) {
    if (symbol.flags & ts.SymbolFlags.Type) {
      const type = checker.getDeclaredTypeOfSymbol(symbol);
      if (!labels.has(type)) labels.set(type, name);
      names[`${path} type ${name}`] = indexOf(type, name);
    }
    if (symbol.flags & ts.SymbolFlags.Value) {
      names[`${path} ${name}`] = indexOf(checker.getTypeOfSymbol(symbol), name);
    }
  }
  const types = [];
  // Breadth first, so that a type without a name is labelled by the shortest path to it.
  for (const [type, at] of queue) {
    types.push(describe(type, labels.get(type) ?? ownName(type) ?? at, indexOf));
  }
  return { names, types };
}

export const isLibrary = (symbol) =>
  symbol?.declarations?.[0]?.getSourceFile().isDeclarationFile === true;

function ownName({ aliasSymbol, symbol }) {
  if (aliasSymbol && !isLibrary(aliasSymbol)) return aliasSymbol.name;
  const isNamed = symbol?.flags & (ts.SymbolFlags.Interface | ts.SymbolFlags.Class);
  return isNamed && !isLibrary(symbol) ? symbol.name : null;
}

function describe(type, at, indexOf) {
  if (type.isUnion()) return { at, union: type.types.map((one) => indexOf(one, at)) };
  // A type parameter, or a type computed from one.
  if (type.flags & ts.TypeFlags.Instantiable && !(type.flags & ts.TypeFlags.StringLike)) return 'T';
  if (!(type.flags & ts.TypeFlags.StructuredType)) {
    return type.isLiteral() ? JSON.stringify(type.value) : checker.typeToString(type);
  }
  const primitive = type.isIntersection() && type.types.find((one) => one.intrinsicName);
  if (primitive) return checker.typeToString(primitive);
  const isTuple = checker.isTupleType(type);
  if (isTuple || (isLibrary(type.symbol) && !type.symbol.name.startsWith('__'))) {
    const name = isTuple ? 'Tuple' : type.symbol.name;
    // A zod schema's type arguments repeat its output type, which is exported by itself.
    const hasArguments = type.objectFlags & ts.ObjectFlags.Reference && !/^\$?Zod/.test(name);
    const count = hasArguments ? (type.target.typeParameters?.length ?? 0) : 0;
    const of = count === 0 ? [] : checker.getTypeArguments(type).slice(0, count);
    return { name, of: of.map((one) => indexOf(one, `${at}[]`)) };
  }
  const members = type
    .getProperties()
    .filter(isPublic)
    .map((member) => [
      member.flags & ts.SymbolFlags.Optional ? `${member.name}?` : member.name,
      indexOf(checker.getTypeOfSymbol(member), `${at}.${member.name}`),
    ]);
  const calls = [...type.getCallSignatures(), ...type.getConstructSignatures()].map((call) => ({
    takes: call.parameters.map((one) =>
      indexOf(checker.getTypeOfSymbol(one), `${at}(${one.name.replace(/^__\d+$/, 'options')})`),
    ),
    needs: call.minArgumentCount,
    gives: indexOf(call.getReturnType(), `${at}()`),
  }));
  const [index] = checker.getIndexInfosOfType(type);
  return {
    at,
    ...(type.symbol?.flags & ts.SymbolFlags.Class ? { isClass: true } : {}),
    members: Object.fromEntries(members),
    ...(calls.length > 0 ? { calls } : {}),
    ...(index ? { index: indexOf(index.type, `${at}[key]`) } : {}),
  };
}

function isPublic({ name, valueDeclaration: node }) {
  if (name === 'prototype' || /^(?:__@|#)/.test(name)) return false;
  if (node === undefined) return true;
  const isHidden =
    ts.getCombinedModifierFlags(node) & ts.ModifierFlags.NonPublicAccessibilityModifier;
  return !isHidden && !node.getSourceFile().isDeclarationFile;
}
