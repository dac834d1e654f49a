/** Constructors for the entries of the command table. */
import type { Command, Keys, Run } from './server.ts';

const firstKey: Keys = [1, 1, 1];
export const allKeys: Keys = [1, -1, 1];
export const noKeys: Keys = [0, 0, 0];

export const reads = (arity: number, run: Run, keys = firstKey): Command => ({
  arity,
  run,
  keys,
  flags: ['readonly'],
});

/** A command that may change data. Replicas reject it, and a primary propagates it. */
export const writes = (arity: number, run: Run, keys = firstKey, ...flags: string[]): Command => ({
  arity,
  run,
  keys,
  flags: ['write', ...flags],
});

/** A command about the server or the connection. */
export const other = (arity: number, run: Run, ...flags: string[]): Command => ({
  arity,
  run,
  keys: noKeys,
  flags,
});
