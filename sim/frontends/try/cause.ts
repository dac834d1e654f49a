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

export interface Cause {
  readonly text: string;
  /** `src/db.ts:12`; null if no line is known. */
  readonly place: string | null;
}

/** `missingHost`: set if the failure may be only due to a host that exists in production. */
export function causeOf(
  saved: SavedFailure,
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
  return { ...explain(saved, node, end, signal), missingHost, hasFaults };
}

interface Ending {
  readonly life: Process;
  /** When its oldest open request arrived, in milliseconds. */
  readonly askedAt: number;
}

function explain(saved: SavedFailure, node: string, ending: Ending | null, signal: string): Cause {
  const { violation } = saved;
  const { invariant, message } = violation;
  const { request } = (violation.witness ?? {}) as Record<string, string>;
  const when = whenText(saved.failure.timeline?.faults ?? [], signal);
  if (ending === null) return { text: `${message}, ${when}`, place: null };
  const { life, askedAt } = ending;
  if (invariant === 'service/no-hang') {
    const { pending } = findWaits(life, violation.at / 1000 - 60_000);
    // Without such a wait, the handler may as well have swallowed an error.
    const place = pending.find(({ since }) => since >= askedAt - 1)?.place ?? null;
    const why = place === null ? '' : ': it waits without a timeout';
    return { text: `${node} never answers ${request} ${when}${why}`, place };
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
  const observer = {
    begin: (begun: World) => void (world = begun),
    afterEvent() {
      const state = programOn(world.nodes.find((one) => one.id === id));
      life = state?.life ?? life;
      const open = state?.life.lastTick.requests.filter(({ outcome }) => outcome === 'open') ?? [];
      arrivals = new Map(open.map((one) => [one.id, arrivals.get(one.id) ?? world.now / 1000]));
      hosts.push(...(state?.life.lastTick.unknownHosts ?? []));
    },
  };
  const run = runScenario(prepared, { observers: [observer] });
  const isSame = run.violation?.invariant === violation.invariant;
  return isSame && life !== null ? { life, askedAt: Math.min(...arrivals.values()) } : null;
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
