/** Recognizes a module whose default export makes a node of a class. */
import { readFileSync } from 'node:fs';
import { isFile } from '../../support/io/index.ts';
import type { Module } from './load-module.ts';

const DEFAULT_EXPORT =
  /^\s*(?:export\s+default\b|export\s*\{[^}]*\bdefault\s*[,}]|module\.exports\s*=\s*(?:async\b|function\b|\(?\w+\)?\s*=>))/m;
const MAY_EXPORT_PROTOCOL =
  /\bexport\s*\*|\bexport\s+(?:const|let|var)\s+(?:protocol|entry)\b|\bexport\s*(?:const\s*)?\{[^}]*\b(?:protocol|entry)\b/;

/**
 * Whether the source says so. Such a module is then never imported, because its packages may start
 * real timers, and Node may not understand its TypeScript.
 */
export function isClassFile(path: string): boolean {
  if (!/\.[cm]?[jt]sx?$/.test(path) || !isFile(path)) return false;
  const text = readFileSync(path, 'utf8');
  return DEFAULT_EXPORT.test(text) && !MAY_EXPORT_PROTOCOL.test(text);
}

export function isClassModule(module: Module): boolean {
  if ('protocol' in module || 'entry' in module) return false;
  const exported = module['default'];
  // TypeScript's CommonJS has the function one level deeper.
  return [exported, (exported as Module | null)?.['default']].some((it) => typeof it === 'function');
}
