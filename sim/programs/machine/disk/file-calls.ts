/** The file calls of one tick, and the failpoints that they reach. */
import type { Failpoint, FileCall, FileCallName } from '../../../engine/index.ts';

export class FileCalls {
  readonly made = new Map<string, FileCall>();
  failpoints: readonly Failpoint[];

  constructor(failpoints: readonly Failpoint[] = []) {
    this.failpoints = failpoints;
  }

  /** Counts a call that is about to happen. Returns the failpoint that hits it. */
  add(call: FileCallName, file: string): Failpoint | undefined {
    const key = `${call} ${file}`;
    const known = this.made.get(key);
    if (known === undefined) this.made.set(key, { call, file, count: 1 });
    else known.count++;
    for (const [i, point] of this.failpoints.entries()) {
      if (point.left === 0 || point.before !== call || !matches(point.file, file)) continue;
      const left = point.left - 1;
      const counted = { ...point, left, ...(left === 0 && { hit: file }) };
      this.failpoints = this.failpoints.with(i, counted);
      if (left === 0) return counted;
    }
    return undefined;
  }
}

function matches(pattern: string, path: string): boolean {
  const [first = '', ...parts] = pattern.split('*');
  const last = parts.pop();
  if (last === undefined) return path === first;
  let from = first.length;
  for (const part of parts) {
    const at = path.indexOf(part, from);
    if (at < 0) return false;
    from = at + part.length;
  }
  return path.startsWith(first) && path.slice(from).endsWith(last);
}
