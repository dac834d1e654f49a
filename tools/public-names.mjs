// What the package exports, as the compiler sees it: names and their types.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

export const root = join(import.meta.dirname, '..');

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

const { config } = ts.readConfigFile(join(root, 'tsconfig.build.json'), ts.sys.readFile);
const { options } = ts.parseJsonConfigFileContent(config, ts.sys, root);
// Without this, the order of a union's members depends on which file is checked first.
const program = ts.createProgram(
  sources.map(([, file]) => file),
  { ...options, stableTypeOrdering: true },
);
const checker = program.getTypeChecker();

const exported = sources.flatMap(([path, file]) =>
  checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)))
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    .map((one) => {
      const symbol = one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one;
      return { path, name: one.name, symbol };
    }),
);
const named = new Set(exported.map(({ symbol }) => symbol));

/** Each export: import path, name, kind, and its type as independent facts. */
export function publicNames() {
  return exported.map(({ path, name, symbol }) => {
    const value = symbol.flags & ts.SymbolFlags.Value ? checker.getTypeOfSymbol(symbol) : null;
    const type =
      symbol.flags & ts.SymbolFlags.Type ? checker.getDeclaredTypeOfSymbol(symbol) : null;
    const isClass = symbol.flags & ts.SymbolFlags.Class;
    const call = value?.getCallSignatures()[0];
    const kind = isClass ? 'class' : call ? 'function' : value ? 'value' : 'type';
    const facts = [
      ...(value ? factsOf(value, name, value.symbol === symbol) : []),
      ...(type ? factsOf(type, `type ${name}`, true) : []),
    ];
    return { path, name, kind, facts: [...new Set(facts)] };
  });
}

const FORMAT =
  ts.TypeFormatFlags.NoTruncation | ts.TypeFormatFlags.UseAliasDefinedOutsideCurrentScope;
const DEEPEST = 2;

/**
 * A line for each member, signature and alternative, so that an addition changes no line. A type
 * with a public name is spelt out only where it is defined.
 */
function factsOf(type, at, isDefinition, depth = 0) {
  const text = () => [`${at}: ${checker.typeToString(type, undefined, FORMAT)}`];
  if (!isDefinition && named.has(type.aliasSymbol ?? type.symbol)) return text();
  const isWord = type.flags & ts.TypeFlags.Boolean || (!isDefinition && type.aliasSymbol);
  if (type.isUnion())
    return isWord ? text() : type.types.flatMap((one) => factsOf(one, at, false, depth));
  if (checker.isArrayType(type)) {
    return factsOf(checker.getTypeArguments(type)[0], `${at}[]`, false, depth);
  }
  if (!(type.flags & ts.TypeFlags.StructuredType) || checker.isTupleType(type)) return text();
  const isAnonymous = type.symbol?.name.startsWith('__') ?? true;
  // A zod schema's type arguments repeat its output type, which has its own lines.
  if (type.symbol?.name.startsWith('Zod')) return [`${at}: ${type.symbol.name}`];
  const calls = [...type.getCallSignatures(), ...type.getConstructSignatures()];
  if (!isDefinition && !isAnonymous && calls.length === 0) return text();
  const signatures = calls.flatMap((call) => signaturesOf(call, at));
  if (depth === DEEPEST) return calls.length > 0 ? signatures : [`${at}: object`];
  const members = type
    .getProperties()
    .filter(isPublic)
    .flatMap((member) => {
      const place = `${at}.${member.name}${member.flags & ts.SymbolFlags.Optional ? '?' : ''}`;
      return factsOf(checker.getTypeOfSymbol(member), place, false, depth + 1);
    });
  const indices = checker
    .getIndexInfosOfType(type)
    .flatMap((index) => factsOf(index.type, `${at}[key]`, false, depth + 1));
  const all = [...signatures, ...members, ...indices].filter(
    (fact) => !fact.endsWith('?: undefined'),
  );
  return all.length > 0 ? all : text();
}

/** One for each number of arguments. As declared: the compiler would spell out whole scenarios. */
function signaturesOf(call, at) {
  const written = (node, type) =>
    node?.type?.getText().replaceAll(/\s+/g, ' ') ?? checker.typeToString(type, undefined, FORMAT);
  const types = call.parameters.map((one) =>
    written(one.valueDeclaration, checker.getTypeOfSymbol(one)),
  );
  const result = written(call.declaration, call.getReturnType());
  const counts = [...types.keys(), types.length].slice(call.minArgumentCount);
  return counts.map((count) => `${at}(${types.slice(0, count).join(', ')}): ${result}`);
}

function isPublic({ name, valueDeclaration: node }) {
  if (name === 'prototype' || /^(?:__@|#)/.test(name)) return false;
  if (node === undefined) return true;
  const isHidden =
    ts.getCombinedModifierFlags(node) & ts.ModifierFlags.NonPublicAccessibilityModifier;
  return !isHidden && !node.getSourceFile().isDeclarationFile;
}
