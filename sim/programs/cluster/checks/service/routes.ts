/** What `recovery` knows about a request that has worked, and which outcomes are its failures. */
import { httpAccess } from '../../../wire/index.ts';
import type { Seen } from './monitor.ts';

/** After a single success, the same request may be a duplicate. */
const LEAST_RELIABLE = 2;
/** More than a few immediates take, and less than a round trip. */
const AT_ONCE_US = 200;
const UNAVAILABLE = [502, 503, 504];

/** A request or a kind of request that has been answered, and the failures since then. */
export interface Route {
  readonly node: number;
  /** It stands for a kind of request that changes data. */
  readonly isWrite: boolean;
  readonly status: number;
  /** When the first request arrived that succeeded, and for a write the last one. */
  readonly firstAt: number;
  readonly lastAt: number;
  /** Those that are `open` were given up by their clients. */
  readonly failures: readonly Seen[];
  /** How many successes in a row had to wait for something, up to `LEAST_RELIABLE`. */
  readonly waits: number;
  /** The servers that have replied during each of its successes. */
  readonly needs: readonly string[];
}

/**
 * Many services always answer 500 to a duplicate or a missing record. A 500 therefore counts only
 * for a GET whose path has no id, or if the service no longer asks a dependency that had a fault:
 * it fails at once or without a reply, although each earlier response took time.
 */
export function isOutage(route: Route, request: Seen, now: number): boolean {
  const { text, outcome, at } = request;
  if (typeof outcome !== 'number') return true;
  if (route.waits >= LEAST_RELIABLE && (now - at < AT_ONCE_US || isCutOff(route, request)))
    return true;
  const path = text.replace(/\?.*/, '').replaceAll(/\/v\d+\b/g, '');
  return UNAVAILABLE.includes(outcome) || /^GET \D*$/.test(path);
}

/** Requests that differ only in their ids are of the same kind. */
export const kindOf = (node: number, { text }: Seen): string =>
  `${node} ${text.replace(/\?.*/, '').replaceAll(/[^/]*\d[^/]*/g, '')}`;

export const writes = ({ text }: Seen): boolean =>
  httpAccess(...(text.split(' ', 2) as [method: string, target: string])).isWrite;

/** Whether none of the servers that the route needs has answered. */
export const isCutOff = ({ needs }: Route, { repliers }: Seen): boolean =>
  needs.length > 0 && !needs.some((server) => repliers.includes(server));

/** Whether all of them have, as in a long poll that finds nothing. */
export const isConnected = ({ needs }: Route, { repliers }: Seen): boolean =>
  needs.length > 0 && needs.every((server) => repliers.includes(server));

/** The route after an answer below 500. It is `known` itself if nothing has changed. */
export function afterAnswer(
  known: Route | undefined,
  { node, isWrite }: Pick<Route, 'node' | 'isWrite'>,
  { at, outcome, repliers }: Seen,
  now: number,
): Route {
  const [status, hasWaited] = [Number(outcome), now - at >= AT_ONCE_US];
  // A service rejects invalid input even while it is dead.
  if (known !== undefined && known.status < 400 && status >= 400 && !hasWaited) return known;
  const waits = hasWaited ? Math.min((known?.waits ?? 0) + 1, LEAST_RELIABLE) : 0;
  const needs = known?.needs.filter((server) => repliers.includes(server)) ?? repliers;
  const isSame = known?.waits === waits && known.needs.length === needs.length;
  if (isSame && !isWrite && known.failures.length === 0) return known;
  const firstAt = known?.firstAt ?? at;
  return { node, isWrite, status, failures: [], waits, needs, firstAt, lastAt: at };
}
