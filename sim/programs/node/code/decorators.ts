/**
 * Dependency injection frameworks read constructor types from decorator metadata. Only the
 * TypeScript compiler emits it, so this uses the compiler of the user's project.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { BundleError } from '../../machine/index.ts';
import { foldersWith } from './located.ts';

interface Compiler {
  transpileModule?(text: string, options: object): { readonly outputText: string };
}

const OPTION = /(?:^|[{,])\s*"emitDecoratorMetadata"\s*:\s*(true|false)/m;

/** Whether a tsconfig, or the one that it extends, sets `emitDecoratorMetadata`. */
function emitsMetadata(config: string): boolean {
  const text = readFileSync(config, 'utf8');
  const value = OPTION.exec(text)?.[1];
  if (value !== undefined) return value === 'true';
  const extended = /(?:^|[{,])\s*"extends"\s*:\s*"([^"]+)"/m.exec(text)?.[1];
  if (extended === undefined) return false;
  try {
    return emitsMetadata(createRequire(config).resolve(extended));
  } catch {
    // The bundler reports a missing tsconfig.
    return false;
  }
}

/** Compiles the source with decorator metadata. Returns null if it needs none. */
export function withMetadata(path: string, text: string): string | null {
  if (!/\.[cm]?tsx?$/.test(path) || !/^\s*@\w/m.test(text)) return null;
  const [folder] = foldersWith('tsconfig.json', path);
  if (folder === undefined || !emitsMetadata(join(folder, 'tsconfig.json'))) return null;
  const compilerOptions = {
    target: 'es2022',
    module: 'esnext',
    jsx: 'preserve',
    experimentalDecorators: true,
    emitDecoratorMetadata: true,
    useDefineForClassFields: false,
    inlineSourceMap: true,
    inlineSources: true,
  };
  const options = { fileName: path, compilerOptions };
  return compilerFor(path).transpileModule?.(text, options).outputText ?? null;
}

function compilerFor(path: string): Compiler {
  let compiler: Compiler = {};
  try {
    compiler = createRequire(path)('typescript') as Compiler;
  } catch {
    // Reported below.
  }
  if (compiler.transpileModule !== undefined) return compiler;
  throw new BundleError(
    `${path}: tsconfig.json sets emitDecoratorMetadata, which needs the package ` +
      'typescript 5 or 6 in this project: npm install --save-dev typescript@5',
  );
}
