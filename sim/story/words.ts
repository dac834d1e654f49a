/** Small words of the story: counts, ranges, names. */
import { list } from '../faults/index.ts';

/** A sentence that only the end of the run completes; null: there is nothing to say after all. */
export type Late = string | (() => string | null);

/** `1 entry`, `3 entries`. */
export function count(n: number, one: string, many = `${one}s`): string {
  return `${n} ${n === 1 ? one : many}`;
}

/** The first few of them, and how many more there are. */
export function some(words: readonly string[], most = 3): string {
  if (words.length <= most) return list(words);
  return `${words.slice(0, most).join(', ')} and ${words.length - most} more`;
}

/** Ascending numbers with their runs drawn together: `3–5, 8`. */
export function ranges(numbers: readonly number[]): string {
  const runs: [number, number][] = [];
  for (const n of numbers) {
    const last = runs.at(-1);
    if (last !== undefined && last[1] === n - 1) last[1] = n;
    else runs.push([n, n]);
  }
  return runs.map(([from, to]) => (from === to ? `${from}` : `${from}–${to}`)).join(', ');
}

/** A sentence begins with a capital letter, unless with the name of a node or a client. */
export function capital(text: string, names: readonly string[]): string {
  const [first = ''] = text.split(/,? |#/, 1);
  return names.includes(first) || /^[a-z]+\d/.test(text)
    ? text
    : text.charAt(0).toUpperCase() + text.slice(1);
}

/** What a protocol calls the thing that grows when leadership may change. */
export function epochWord({ name, epochName }: { name: string; epochName?: string }): string {
  const words: Readonly<Record<string, string>> = {
    raft: 'term',
    'multi-paxos': 'ballot',
    pbft: 'view',
  };
  return epochName ?? words[name] ?? 'epoch';
}
