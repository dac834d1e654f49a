/** Formats lists, verbs and times for sentences. */

/** `n1`, `n1 and n2`, `n1, n2 and n3`. */
export function list(words: readonly string[]): string {
  if (words.length < 2) return words.join('');
  return `${words.slice(0, -1).join(', ')} and ${words.at(-1)}`;
}

/** Chooses the singular or the plural. */
export function verb(n: number, one: string, many: string): string {
  return n === 1 ? one : many;
}

/** Microseconds as `118 ms`, or `0.25 ms` below one. */
export function ms(us: number): string {
  return us !== 0 && Math.abs(us) < 1000 ? `${us / 1000} ms` : `${Math.round(us / 1000)} ms`;
}

export function percent(ppm: number): string {
  return `${ppm / 10_000} %`;
}

export const networkHeals = 'the network heals';
export const linkFaultsEnd = 'the link faults end';
