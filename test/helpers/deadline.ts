/** CI's guard for a slow host: a file does not start if it would end after the deadline. */
import measured from './seconds.json' with { type: 'json' };

declare module 'vitest' {
  interface TaskMeta {
    /** The file did not start, because no time was left for it. */
    isLeftOut?: boolean;
  }
}

const seconds: Readonly<Record<string, number>> = measured;

/** What a file may take beyond its record. A new or short file has no record. */
const MARGIN_SECONDS = 30;

export function recordedSeconds(project: string, path: string): number {
  return seconds[`${project} ${path}`] ?? 0;
}

/** `.ci/run` sets both variables. The deadline is in seconds since 1970. */
export function endsInTime(project: string, path: string, env = process.env): boolean {
  const { SCHISM_CI_DEADLINE: deadline, SCHISM_CI_SLOWDOWN: slowdown } = env;
  if (deadline === undefined) return true;
  const expected = (recordedSeconds(project, path) + MARGIN_SECONDS) * (Number(slowdown) || 1);
  return Date.now() / 1000 + expected <= Number(deadline);
}
