/**
 * Packages are evaluated once for all programs, but for those that keep something between turns:
 * through them one node would change what another one does. This process and the threads that it
 * starts remember which ones have been found.
 */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

const ALONE = 'schism: packages that are not shared';
const CHECKED = 'schism: scenarios that repeat';

/** Among the names of packages, this one stands for all. */
export const EVERY_PACKAGE = '*';

/**
 * These keep counters or pools of random bytes. The check would find that only if the start of a
 * run uses them, and finding it takes seconds.
 */
export const STATEFUL: readonly string[] =
  'uid nanoid hexoid ulid fastify @sentry/core @opentelemetry/api'.split(' ');

function remembered(key: string): ReadonlySet<string> {
  return new Set((getEnvironmentData(key) as unknown as readonly string[] | undefined) ?? []);
}

/** Packages that each life of a program evaluates for itself. */
export function alonePackages(): ReadonlySet<string> {
  return process.env['SCHISM_SHARE'] === '0' ? new Set([EVERY_PACKAGE]) : remembered(ALONE);
}
export function setAlonePackages(names: Iterable<string>): void {
  setEnvironmentData(ALONE, [...names]);
}

/** Whether this scenario's programs are known to do the same each time. */
export function isKnownToRepeat(scenario: string): boolean {
  return remembered(CHECKED).has(scenario);
}
export function rememberThatRepeats(scenario: string): void {
  setEnvironmentData(CHECKED, [...remembered(CHECKED), scenario]);
}

const shared = new Set<string>();

/** The packages that programs have shared since the last call, dependents first. */
export function takeSharedPackages(): readonly string[] {
  const names = [...shared];
  shared.clear();
  return names;
}
export function noteShared(names: Iterable<string>): void {
  for (const name of names) {
    shared.delete(name);
    shared.add(name);
  }
}
