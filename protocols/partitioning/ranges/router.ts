/** The router: the node that a client contacts finds the owner, using routes that may be stale. */
import type { NodeId, Plain, Request, Response } from '../../../sim/engine/index.ts';
import type { Host } from '../../common/index.ts';
import type { Forwarded, Misrouted, RangeEffects } from './messages.ts';
import { isOutdated, later, routeOf, routesIn, type Route } from './routes.ts';
import { joinParts, unscanned } from './scan.ts';
import { firstRoutes, groupsOf, ensureTickTimer, type RangeState, type Routed } from './state.ts';

const KEY = 'routes';

export function onRequest(
  host: Host,
  state: RangeState,
  request: Request,
  effects: RangeEffects,
): void {
  const { key, type } = request.command;
  if (type !== 'scan' && typeof key !== 'string') {
    effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
    return;
  }
  if (find(state, request) !== undefined) return;
  const routed: Routed = { request, parts: [], ticks: 0 };
  state.routed.push(routed);
  forward(host, state, routed, effects);
  ensureTickTimer(state, effects);
}

/** Sends a request to its key's owner, or a scan to the owners of all ranges that it covers. */
function forward(host: Host, state: RangeState, routed: Routed, effects: RangeEffects): void {
  if (state.routes === null) {
    lookUp(host, state, effects);
    return;
  }
  const { client, sequence, command } = routed.request;
  const targets = targetsOf(state, routed);
  const isEmptyScan = command.type === 'scan' && targets.length === 0 && routed.parts.length === 0;
  if (isEmptyScan) finish(state, routed, { type: 'ok', value: [] }, effects);
  for (const { owner, start, epoch } of targets) {
    effects.send(owner, { type: 'Forward', client, sequence, command, start, epoch });
  }
}

/** The ranges that have not answered yet. */
function targetsOf(state: RangeState, { request, parts }: Routed): readonly Route[] {
  const routes = state.routes ?? [];
  const { command } = request;
  if (command.type === 'scan') return unscanned(routes, command, parts);
  const route = routeOf(routes, command['key'] as string);
  return route === undefined ? [] : [route];
}

/** Asks the directory for the routes, unless a request is already pending. */
export function lookUp(host: Host, state: RangeState, effects: RangeEffects): void {
  if (state.looksUp) return;
  state.looksUp = true;
  const [group] = groupsOf(state.options);
  host.ask(state, group, Object.freeze({ type: 'get', key: KEY }), { why: 'routes' }, effects);
}

/** Stores the routes. If the directory is empty, the first reader writes the initial routes. */
export function onRoutes(host: Host, state: RangeState, value: Plain, effects: RangeEffects): void {
  state.looksUp = false;
  const routes = routesIn(value);
  if (routes === null) {
    const [group] = groupsOf(state.options);
    const to = firstRoutes(state.options, state.nodes);
    state.looksUp = true;
    const command = Object.freeze({ type: 'cas', key: KEY, from: null, to });
    host.ask(state, group, command, { why: 'begin' }, effects);
    return;
  }
  if (state.routes === null && state.life > 1) {
    effects.note?.(
      'fetch-routes',
      'fetches the routes from the directory: it has none after its restart',
    );
  }
  const isNews = state.routes?.some((known) => isOutdated(routes, known)) ?? true;
  state.routes = later(state.routes, routes);
  // Between ticks, a router resends only on new routes. An owner that is behind the directory
  // refuses the current ones, and each refusal would bring back all open requests.
  if (!isNews) return;
  for (const routed of state.routed.slice()) forward(host, state, routed, effects);
}

export function onForwarded(
  state: RangeState,
  { client, sequence, start, end, response }: Forwarded,
  effects: RangeEffects,
): void {
  const routed = find(state, { client, sequence });
  if (routed === undefined) return;
  if (routed.request.command.type !== 'scan' || response.type === 'error') {
    finish(state, routed, response, effects);
    return;
  }
  // After a restart, only the routes can tell whether an answer completes the scan.
  if (state.routes === null) return;
  if (routed.parts.some((part) => part.start === start && part.end === end)) return;
  routed.parts.push({ start, ...(end !== undefined && { end }), value: response.value });
  if (targetsOf(state, routed).length > 0) return;
  finish(state, routed, { type: 'ok', value: joinParts(routed.parts) }, effects);
}

/** The route is stale, so refresh it from the directory. */
export function onMisrouted(
  host: Host,
  state: RangeState,
  _from: NodeId,
  { client, sequence }: Misrouted,
  effects: RangeEffects,
): void {
  if (find(state, { client, sequence }) !== undefined) lookUp(host, state, effects);
}

function finish(
  state: RangeState,
  routed: Routed,
  response: Response,
  effects: RangeEffects,
): void {
  state.routed = state.routed.filter((other) => other !== routed);
  const { client, sequence } = routed.request;
  effects.respond({ client, sequence }, response);
}

/** Resends unanswered requests, and occasionally refreshes the routes. */
export function retryRouted(host: Host, state: RangeState, effects: RangeEffects): void {
  for (const routed of state.routed.slice()) {
    routed.ticks++;
    if (routed.ticks > state.options.patience) {
      finish(state, routed, { type: 'error', code: 'TIMEOUT' }, effects);
      continue;
    }
    if (routed.ticks % 4 === 0) lookUp(host, state, effects);
    forward(host, state, routed, effects);
  }
}

function find(
  state: RangeState,
  { client, sequence }: { readonly client: string; readonly sequence: number },
): Routed | undefined {
  return state.routed.find(
    ({ request }) => request.client === client && request.sequence === sequence,
  );
}
