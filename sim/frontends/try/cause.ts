/** Says in one line what failed, under which fault, and where in the user's code. */
import { constants } from 'node:os';
import { stripVTControlCharacters } from 'node:util';
import type { Violation, World } from '../../engine/index.ts';
import type { TimedFault } from '../../faults/index.ts';
import { maskSecrets } from '../../support/io/index.ts';
import { findExit, findWaits, programOn, type Process } from '../../programs/cluster/index.ts';
import { subjectOf } from '../../load/run/index.ts';
import type { SavedFailure } from '../../pipeline/index.ts';
import { ownLineIn } from '../../report/story/index.ts';
import { runScenario } from '../../trace/index.ts';
import { SETTLING_S } from './load.ts';
import type { Reached } from './reached.ts';

export interface Cause {
  readonly text: string;
  /** `src/db.ts:12`; null if no line is known. */
  readonly place: string | null;
}

/**
 * `reached`: what works once the service has settled.
 * `missingHost`: set if the failure may be only due to a host that exists in production.
 */
export function causeOf(
  saved: SavedFailure,
  reached: Reached | null,
  signal = 'SIGTERM',
): Cause & { readonly missingHost: string | undefined; readonly hasFaults: boolean } {
  const { violation } = saved;
  const { node = violation.node ?? '' } = (violation.witness ?? {}) as Record<string, string>;
  const hosts: string[] = [];
  const end = lifeAtEnd(saved, violation, node, hosts);
  const life = end?.life;
  const hasFaults = (saved.failure.timeline?.faults.length ?? 0) > 0;
  const isUnrelated = !/ENOTFOUND|fetch failed/.test(life?.lastTick.end?.error ?? 'ENOTFOUND');
  const missingHost = hasFaults || isUnrelated ? undefined : hosts.at(-1);
  const early = hasFaults || end === null || reached === null ? null : startUpText(end, reached);
  const when = early ?? whenText(saved.failure.timeline?.faults ?? [], signal);
  return { ...explain(saved, node, end, { signal, when }), missingHost, hasFaults };
}

/** Null unless only the time tells the failing run from the one that has reached these. */
function startUpText({ isEarly, firstRequest }: Ending, reached: Reached): string | null {
  if (!isEarly) return null;
  // A process does not report the request at which it has died.
  if (firstRequest === undefined)
    return reached.failed.length === 0 ? 'during start-up (later requests succeed)' : null;
  return reached.succeeded.some((operation) => isRequestOf(operation, firstRequest))
    ? `when ${firstRequest} arrives during start-up (later it succeeds)`
    : null;
}

/** Whether a request such as `GET /orders/7?a=1` is one of `GET /orders/{id}`. */
function isRequestOf(operation: string, request: string): boolean {
  const route = operation.split('/');
  const path = request.replace(/\?.*/s, '').split('/');
  const fits = (word: string, i: number): boolean => word.includes('{') || word === path[i];
  return route.length === path.length && route.every(fits);
}

interface Ending {
  readonly life: Process;
  /** When its oldest open request arrived, in milliseconds. */
  readonly askedAt: number;
  readonly firstRequest: string | undefined;
  /** That request came right after the start and was never answered, or it ended before any. */
  readonly isEarly: boolean;
}

function explain(
  saved: SavedFailure,
  node: string,
  ending: Ending | null,
  { signal, when }: Readonly<Record<'signal' | 'when', string>>,
): Cause {
  const { violation } = saved;
  const { invariant, message } = violation;
  const { request } = (violation.witness ?? {}) as Record<string, string>;
  if (ending === null) return { text: `${message}, ${when}`, place: null };
  const { life, askedAt } = ending;
  if (invariant === 'service/no-hang') {
    const { pending } = findWaits(life, violation.at / 1000 - 60_000);
    // Without such a wait, the handler may as well have swallowed an error.
    const place = pending.find(({ since }) => since >= askedAt - 1)?.place ?? null;
    const why = place === null ? '' : ': it waits without a timeout';
    const about = `${request} ${when.replace(`when ${request} `, 'when it ')}`;
    return { text: `${node} never answers ${about}${why}`, place };
  }
  const end = life.lastTick.end;
  if (invariant === 'service/graceful-shutdown') {
    const place = end === null ? null : findExit(life).place;
    const how = end === null ? 'closes the connection' : 'exits';
    const isUnhandled =
      end?.code === 128 + constants.signals[signal as 'SIGTERM'] && place === null;
    const { address } =
      life.lastTick.requests.find((one) => one.outcome === 'dropped' && one.text === request) ?? {};
    const where = address === undefined ? '' : ` on ${address}, one of its several addresses`;
    const why = isUnhandled
      ? `it has no ${signal} handler`
      : `it ${how} before it has answered${where}`;
    return { text: `${node} drops ${request} on ${signal}: ${why}`, place };
  }
  if (end === null) return { text: `${message}, ${when}`, place: null };
  const { emitter, place } = findExit(life);
  const head = `${node} exits ${when}`;
  if (end.error === undefined) {
    return { text: `${head}: its exit code is ${end.code}, and nothing restarts it`, place };
  }
  if (emitter !== null) return { text: `${head}: its ${emitter} has no "error" listener`, place };
  const stack = stripVTControlCharacters(end.error);
  const [first = ''] = stack.split('\n');
  const text = `${head}: uncaught ${maskSecrets(first).slice(0, 200)}`;
  return { text, place: ownLineIn(stack) ?? findWaits(life, Infinity).thrownAt };
}

/** Repeats the shrunk run, and returns a node's latest process. Adds unknown hosts to `hosts`. */
function lifeAtEnd(
  saved: SavedFailure,
  violation: Violation,
  id: string,
  hosts: string[],
): Ending | null {
  if (saved.kept?.hasSchedule !== true) return null;
  const { subject, seed } = saved.failure;
  const prepared = subjectOf(saved.kept.text, subject.file, subject.catalogue).prepare(seed);
  let life: Process | null = null;
  let world: World;
  let arrivals = new Map<number, number>();
  let first: { id: number; text: string; atUs: number; isAnswered: boolean } | undefined;
  const observer = {
    begin: (begun: World) => void (world = begun),
    afterEvent() {
      const state = programOn(world.nodes.find((one) => one.id === id));
      life = state?.life ?? life;
      const requests = state?.life.lastTick.requests ?? [];
      for (const one of requests) {
        first ??= { ...one, atUs: world.now, isAnswered: false };
        if (one.id === first.id && typeof one.outcome === 'number') first.isAnswered = true;
      }
      const open = requests.filter(({ outcome }) => outcome === 'open');
      arrivals = new Map(open.map((one) => [one.id, arrivals.get(one.id) ?? world.now / 1000]));
      hosts.push(...(state?.life.lastTick.unknownHosts ?? []));
    },
  };
  const run = runScenario(prepared, { observers: [observer] });
  const isSame = run.violation?.invariant === violation.invariant;
  if (!isSame || life === null) return null;
  const atUs = (first?.atUs ?? violation.at) - run.world.readyAt;
  const isEarly = first?.isAnswered !== true && atUs < SETTLING_S * 1e6;
  return { life, askedAt: Math.min(...arrivals.values()), firstRequest: first?.text, isEarly };
}

const EVENTS: Readonly<Record<string, (names: string, signal: string) => string>> = {
  kill: (names) => `${names} restarts`,
  stop: (names, signal) => `${names} receives ${signal}`,
  crash: (names) => `${names} crashes`,
  break: (names) => `the connections of ${names} are reset`,
  stall: (names) => `a connection ${names && `of ${names} `}stalls`,
  isolate: (names) => `the network cuts off ${names}`,
};

/** A search puts the node at which it aims on the first side. */
function splitText(fault: TimedFault['fault']): string {
  const side = 'sides' in fault ? fault.sides[0] : undefined;
  return side === undefined ? 'the network splits' : `the network cuts off ${side.join(' and ')}`;
}

function whenText(faults: readonly TimedFault[], signal: string): string {
  const events = faults
    .filter(({ fault }) => !/^(?:restart|heal|resume)$/.test(fault.kind))
    .map(({ fault }) => {
      const names = 'nodes' in fault ? [fault.nodes].flat().join(' and ') : '';
      return EVENTS[fault.kind]?.(names, signal) ?? splitText(fault);
    });
  return events.length === 0 ? 'even without faults' : `when ${[...new Set(events)].join(' and ')}`;
}
