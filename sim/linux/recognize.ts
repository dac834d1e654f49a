/** Tells the programs for the simulated Node.js from those that need the model of Linux. */
import { closeSync, openSync, readSync } from 'node:fs';

/** A file that cannot be read counts as JavaScript, whose compiler reports that. */
export function isForLinux(path: string): boolean {
  const head = Buffer.alloc(256);
  try {
    const descriptor = openSync(path, 'r');
    try {
      readSync(descriptor, head);
    } finally {
      closeSync(descriptor);
    }
  } catch {
    return false;
  }
  const [first = ''] = head.toString('latin1').split('\n');
  if (/^#!.*\b(?:node|nodejs|tsx|ts-node)\b/.test(first)) return false;
  return /\.[cm]?[jt]sx?$/.test(path) ? /^#!.*\b(?:deno|bun)\b/.test(first) : true;
}
