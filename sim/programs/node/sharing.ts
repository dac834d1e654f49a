/**
 * Packages are evaluated once for all programs, except those that keep state between ticks. Through
 * that state, one node could affect another. This process and its threads remember which packages
 * have been found to be stateful.
 */
import { getEnvironmentData, setEnvironmentData } from 'node:worker_threads';

const ALONE = 'schism: packages that are not shared';
const CHECKED = 'schism: scenarios that repeat';

/** A wildcard among package names. */
export const EVERY_PACKAGE = '*';

/**
 * These keep counters or pools of random bytes. The check would find that only if the start of a
 * run uses them, and finding it takes seconds.
 */
export const STATEFUL: readonly string[] =
  'uid nanoid hexoid ulid fastify @sentry/core @opentelemetry/api @grpc/grpc-js etcd3'.split(' ');

function remembered(key: string): ReadonlySet<string> {
  return new Set((getEnvironmentData(key) as unknown as readonly string[] | undefined) ?? []);
}

/** Packages that each incarnation of a program evaluates for itself. */
export function alonePackages(): ReadonlySet<string> {
  return process.env['SCHISM_SHARE'] === '0' ? new Set([EVERY_PACKAGE]) : remembered(ALONE);
}
export function setAlonePackages(names: Iterable<string>): void {
  setEnvironmentData(ALONE, [...names]);
}

/** Whether this scenario's programs have passed the determinism check. */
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
