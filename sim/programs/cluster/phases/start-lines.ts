/** What programs print during a start, for its log. Traces store a state, so it is kept beside. */

const unread = new WeakMap<object, string[]>();

export function noteStartLines(state: object, lines: readonly string[]): void {
  if (lines.length === 0) return;
  const all = unread.get(state) ?? [];
  for (const line of lines) all.push(line);
  unread.set(state, all);
}

export function takeStartLines(state: object): readonly string[] {
  const lines = unread.get(state) ?? [];
  unread.delete(state);
  return lines;
}
