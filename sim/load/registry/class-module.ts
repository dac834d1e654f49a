/** Recognizes a module whose default export makes a node of a class. */
import { readFileSync } from 'node:fs';
import { isFile } from '../../support/io/index.ts';
import type { Module } from './load-module.ts';

const DEFAULT_EXPORTS = [
  /^\s*export\s+default\b/m,
  /^\s*export\s*\{[^}]*\bdefault\s*[,}]/m,
  /^\s*(?:module\.exports|exports\.default)\s*=\s*(?:async\b|function\b|(?:\(.*\)|\w+)\s*=>)/m,
];
const PROTOCOL_EXPORTS = [
  /\bexport\s*\*/,
  /\b(?:export\s+(?:const|let|var)\s+|exports\.)(?:protocol|entry)\b/,
  /\bexport\s*(?:const\s*)?\{[^}]*\b(?:protocol|entry)\b/,
];

/**
 * Whether the source says so. Such a module is then never imported, because its packages may start
 * real timers, and Node may not understand its TypeScript.
 */
export function isClassFile(path: string): boolean {
  if (!/\.[cm]?[jt]sx?$/.test(path) || !isFile(path)) return false;
  const text = readFileSync(path, 'utf8');
  const occurs = (pattern: RegExp): boolean => pattern.test(text);
  return DEFAULT_EXPORTS.some(occurs) && !PROTOCOL_EXPORTS.some(occurs);
}

export function isClassModule(module: Module): boolean {
  if ('protocol' in module || 'entry' in module) return false;
  const exported = module['default'];
  // TypeScript's CommonJS has the function one level deeper.
  return [exported, (exported as Module | null)?.['default']].some(
    (it) => typeof it === 'function',
  );
}
