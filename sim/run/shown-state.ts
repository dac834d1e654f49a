/** A coarse hash of the programs' observed values, to detect whether runs reach new states. */
import { finish, mix, mixString, type Plain, type World } from '../engine/index.ts';
import type { ProgramState } from '../programs/index.ts';

/** Replicas of one program are interchangeable, so their hashes are added. */
export function shownState({ nodes }: World): number {
  let sum = 0;
  for (const node of nodes) {
    const state = node.state as ProgramState | null;
    if (state === null) continue;
    const process = mix(mixString(1, state.program), state.ended?.code ?? -1);
    sum = (sum + finish(coarse(process, state.shown, 2))) | 0;
  }
  return sum >>> 0;
}

/** Counters, times and ids differ in every run, so only their size or presence counts. */
function coarse(hash: number, value: Plain | undefined, depth: number): number {
  const magnitude = (n: number) => Math.sign(n) * Math.ceil(Math.log2(1 + Math.abs(n)));
  if (typeof value === 'number') return mix(hash, magnitude(value));
  if (typeof value !== 'object' || value === null) return mixString(hash, wordOf(String(value)));
  const fields = Object.entries<Plain | undefined>(value as Record<string, Plain>);
  if (Array.isArray(value) || depth === 0) return mix(hash, magnitude(fields.length));
  const named = fields.filter(([name]) => wordOf(name) === name);
  return named.reduce((all, [name, field]) => coarse(mixString(all, name), field, depth - 1), hash);
}

const wordOf = (text: string): string => (/\d/.test(text) ? '0' : text);
