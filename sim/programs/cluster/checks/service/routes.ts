/** What `recovery` knows about a request that has succeeded, and which outcomes are failures. */
import type { Seen } from './monitor.ts';

/** A request or a kind of request that has succeeded, and the failures since then. */
export interface Route {
  readonly node: number;
  readonly isKind: boolean;
  readonly status: number;
  /** When the last request arrived that succeeded, or was refused after its servers replied. */
  readonly workedAt: number;
  /** Those that are `open` were given up by their clients. */
  readonly failures: readonly Seen[];
  /** The last answer was 429, which hides whether the route works. */
  readonly isLimited: boolean;
  /** The servers that have replied during each of its successes. */
  readonly needs: readonly string[];
}

/** The method and the path of a request, with `#` for each id. */
export const withoutIds = (text: string): string =>
  text.replace(/\?.*/, '').replaceAll(/[^/]*\d[^/]*/g, '#');

/** Requests that differ only in their ids are of the same kind. */
export const kindOf = (node: number, { text }: Pick<Seen, 'text'>): string =>
  `any ${node} ${withoutIds(text)}`;

export const writes = ({ text }: Pick<Seen, 'text'>): boolean =>
  !/^(?:GET|HEAD|OPTIONS) /.test(text);

export const isConnected = ({ needs }: Route, { repliers }: Seen): boolean =>
  needs.length > 0 && needs.every((server) => repliers.includes(server));

/** `isRestarted`: a restart empties a queue in memory, for whose jobs a long poll may wait. */
export function isFailure(route: Route, request: Seen, isRestarted: boolean): boolean {
  const [{ needs }, { outcome, repliers }] = [route, request];
  const isCutOff = needs.length > 0 && !needs.some((server) => repliers.includes(server));
  if (outcome === 'open')
    return isCutOff || (writes(request) && !isRestarted && !isConnected(route, request));
  // Many services answer 500 for one record that is missing or exists already.
  if (outcome === 500) return route.isKind || isCutOff;
  // Another body or id may be invalid, and a restart forgets what was in memory.
  if (outcome === 400 || outcome === 404)
    return isCutOff && !route.isKind && !writes(request) && !isRestarted;
  return outcome === 'dropped' || outcome > 500;
}

/** Without a fault, this may be an idle long poll, or a 500 for a duplicate or a missing record. */
export const mayBeIntended = (route: Route, request: Seen): boolean =>
  request.outcome === 'open' || (request.outcome === 500 && isConnected(route, request));
