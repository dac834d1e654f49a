// What the package exports, as the compiler sees it: names and their types.

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import ts from 'typescript';

/** The checkout to read. */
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

/** Each export: its import path, name and symbol, and whether it exists at run time. */
export const exported = sources.flatMap(([path, file]) =>
  checker
    .getExportsOfModule(checker.getSymbolAtLocation(program.getSourceFile(file)))
    .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
    .map((one) => {
      const symbol = one.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(one) : one;
      const isTypeOnly = one.declarations.some(ts.isTypeOnlyExportDeclaration);
      const isValue = (symbol.flags & ts.SymbolFlags.Value) !== 0 && !isTypeOnly;
      return { path, name: one.name, symbol, isValue };
    }),
);

/** The documentation comment of a symbol, on one line. */
export function commentOf(symbol) {
  return ts.displayPartsToString(symbol.getDocumentationComment(checker)).replaceAll(/\s+/g, ' ');
}

export const isLibrary = (symbol) =>
  symbol?.declarations?.[0]?.getSourceFile().isDeclarationFile === true;
