/**
 * Runs before each test file. Files share a process, and the sources that Node has loaded in it.
 * Helpers are evaluated anew, because their folders and hooks belong to one file.
 */
import { join } from 'node:path';
import { vi } from 'vitest';
import { isSoak } from '../helpers/amount.ts';

vi.resetModules();

const preload = `--require ${JSON.stringify(join(import.meta.dirname, 'compile-late.cjs'))}`;
const { NODE_OPTIONS = '' } = process.env;
if (!isSoak && !NODE_OPTIONS.includes(preload)) {
  process.env['NODE_OPTIONS'] = `${NODE_OPTIONS} ${preload}`;
}
