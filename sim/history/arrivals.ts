/** When clients start operations: after the previous response, or at a given rate. */
import { hashPlain, type Queueing } from '../engine/index.ts';
import type { Choose } from './workloads/operations.ts';

/**
 * `closed`: a client pauses between a response and its next operation. The other two are open
 * loops: `perSecond` operations arrive over all clients, regardless of responses. Each arrival
 * belongs to one client (at a fixed rate, arrival k to client k mod clients) and waits while that
 * client is busy. With `isShared`, a client that becomes free takes the next arrival instead.
 */
export type ArrivalsConfig =
  | { readonly kind: 'closed'; readonly pauseMinMs: number; readonly pauseMaxMs: number }
  | ({ readonly kind: 'fixed-rate' } & Rate)
  | ({ readonly kind: 'poisson' } & Rate);

type Rate = { readonly perSecond: number; readonly isShared?: boolean };
type OpenConfig = Exclude<ArrivalsConfig, { kind: 'closed' }>;

export interface Arrivals {
  /** Microseconds until the client's next operation. `done` counts its finished operations. */
  pauseUs(client: number, done: number, choose: Choose, nowUs: number): number;
  /** In an open loop, when that operation arrives. */
  arrivalUs?(client: number, done: number): number;
  queueing?(): Queueing;
  hash(lane: number): number;
  fork(): Arrivals;
}

/** `limit` is the number of operations of each client. */
export function createArrivals(
  config: ArrivalsConfig,
  clients: number,
  limit = Infinity,
): Arrivals {
  if (config.kind !== 'closed') return new OpenArrivals(config, clients, limit);
  const arrivals: Arrivals = {
    pauseUs: closed(config),
    hash: () => 0,
    fork: () => arrivals,
  };
  return arrivals;
}

function closed({ pauseMinMs, pauseMaxMs }: Extract<ArrivalsConfig, { kind: 'closed' }>) {
  const least = Math.round(pauseMinMs * 1000);
  const range = Math.round(pauseMaxMs * 1000) - least;
  return (_client: number, _done: number, choose: Choose) => least + choose(range + 1);
}

class OpenArrivals implements Arrivals {
  private readonly config: OpenConfig;
  private readonly limit: number;
  /** When each client's latest arrival was due, in microseconds. */
  private due: number[];
  /** The latest shared Poisson arrival. Whole microseconds would distort a high rate. */
  private latestNs = 0;
  /** By client, whether it has worked off the arrivals of the start-up. */
  private hasCaughtUp: boolean[] = [];
  private counts = { arrivals: 0, needlessWaits: 0 };

  constructor(config: OpenConfig, clients: number, limit: number) {
    this.config = config;
    this.limit = limit;
    this.due = new Array<number>(clients).fill(0);
  }

  pauseUs(client: number, done: number, choose: Choose, nowUs: number): number {
    // A client that has finished must leave the next arrival to the others.
    if (this.config.isShared && done >= this.limit) return 0;
    const due = this.nextUs(client, done, choose);
    this.due[client] = due;
    this.counts.arrivals++;
    if (due >= nowUs) this.hasCaughtUp[client] = done > 0;
    else if (this.hasCaughtUp[client] && this.due.some((other) => other > nowUs))
      this.counts.needlessWaits++;
    return Math.max(0, due - nowUs);
  }

  private nextUs(client: number, done: number, choose: Choose): number {
    const { kind, perSecond, isShared } = this.config;
    const clients = this.due.length;
    if (kind === 'fixed-rate') {
      const nth = isShared ? this.counts.arrivals : done * clients + client;
      return Math.floor((nth * 1_000_000) / perSecond);
    }
    if (isShared) {
      this.latestNs += exponential(Math.floor(1e9 / perSecond), choose);
      return Math.floor(this.latestNs / 1000);
    }
    // The sum of the clients' independent processes is a Poisson process of the full rate.
    const meanUs = Math.floor((clients * 1_000_000) / perSecond);
    return this.arrivalUs(client) + exponential(meanUs, choose);
  }

  arrivalUs(client: number): number {
    return this.due[client] as number;
  }

  queueing(): Queueing {
    return { isShared: this.config.isShared === true, ...this.counts };
  }

  /** At a fixed rate, the next arrivals follow from the clients' numbers of operations. */
  hash(lane: number): number {
    return this.config.kind === 'fixed-rate' ? 0 : hashPlain(lane, this.due);
  }

  fork(): OpenArrivals {
    const copy = new OpenArrivals(this.config, 0, this.limit);
    copy.due = this.due.slice();
    copy.latestNs = this.latestNs;
    copy.hasCaughtUp = this.hasCaughtUp.slice();
    copy.counts = { ...this.counts };
    return copy;
  }
}

const UNIT = 0x100000;
/** Random draws reach it with probability e^-32. It bounds an adversarial strategy. */
const MOST_UNITS = 32;

/**
 * An exponentially distributed integer with the given mean. It compares uniform draws and needs no
 * logarithm, so it is the same on every machine (von Neumann, "Various techniques used in
 * connection with random digits", 1951).
 */
export function exponential(mean: number, choose: Choose): number {
  let units = 0;
  for (;;) {
    const first = choose(UNIT);
    let last = first;
    let isOdd = true;
    for (let next = choose(UNIT); next < last; next = choose(UNIT)) {
      last = next;
      isOdd = !isOdd;
    }
    if (isOdd || units === MOST_UNITS) return units * mean + Math.floor((first * mean) / UNIT);
    units++;
  }
}
