/**
 * Ends a run whose events grow without bound, long before `max_events` would. It looks only at
 * counts and virtual time, so a run always ends at the same event.
 *
 * A busy run has many events, but each is a few hops from a timer or a client. In a storm, events
 * cause each other. So from time to time a window opens, in which every event gets its number of
 * hops. It closes as soon as the chains stop getting longer and the queue stops growing.
 */
import { endOf } from '../check-invariants.ts';
import { EventKind, type PendingEvent } from '../event.ts';
import type { AnyMessage } from '../protocol.ts';
import { EndlessError } from '../steps.ts';
import type { World } from '../world-interface.ts';
import { workOf } from '../work.ts';
import { areErrors, areRepeats, repeatedIn } from './repeats.ts';

/** An event counts as one up to the work of a step of Node.js, and at most as `MOST_WEIGHT`. */
const [PLAIN_WORK, MOST_WEIGHT] = [10, 16];
/** A run is watched once it has had this many events, or has this many pending. */
const WATCH_FROM_EVENTS = 16_384;
const WATCH_FROM_PENDING = 2048;
/** An event of a program costs a hundred times more, so its runs are watched earlier. */
const WATCH_CONNECTED_FROM = 64;
/** Parts of connections may multiply up to this share of `max_events`, and up to 1,000. */
const EVENTS_PER_PART = 10_000;
const LONGEST_GAP = 131_072;
const LONGEST_WINDOW = 524_288;
/** A timer of a millisecond or more sets its own pace, so it starts a new chain. */
const PACED_US = 1000;
/** A program's timer of up to this length may only end an interruption, so it keeps its chain. */
const INTERRUPTED_US = 2000;
/** The mean number of hops from which chains count as endless. */
const LONG_CHAIN = 50;
/** How many of the last events of long chains are compared and named. */
const RECENT = 256;

/** The state of a window when its number of events has doubled. */
interface Sample {
  readonly events: number;
  readonly now: number;
  /** The pending events that continue a chain, and their mean and largest number of hops. */
  readonly chains: number;
  readonly meanHops: number;
  readonly mostHops: number;
}

const leastPending = ({ protocol }: World) =>
  protocol.kernel === undefined ? WATCH_FROM_PENDING : WATCH_CONNECTED_FROM;

/** How many events each one of this run counts as. A costly storm has to end after fewer. */
function weightOf(world: World): number {
  const { events, programWork } = world.counters;
  if (programWork === undefined) return 1;
  return Math.max(1, Math.min(Math.round(workOf(world) / PLAIN_WORK / (events + 1)), MOST_WEIGHT));
}

export function isWorthWatching(world: World): boolean {
  const { eventIndex, schedule } = world;
  if (eventIndex * weightOf(world) >= WATCH_FROM_EVENTS) return true;
  return schedule.size >= WATCH_CONNECTED_FROM && schedule.size >= leastPending(world);
}

export class StormWatch {
  private opensAt = 0;
  private opensAtPending = 0;
  private gap = WATCH_FROM_EVENTS;
  /** The index of the window's first event, or -1 while no window is open. */
  private first = -1;
  private sampleAt = 0;
  private hasPrograms = false;
  /** By event of the window. */
  private hops: number[] = [];
  private times: number[] = [];
  private recent: PendingEvent[] = [];
  private samples: readonly Sample[] = [];

  /** Throws an `EndlessError` if the run must not go on with this event. */
  before(world: World, event: PendingEvent): void {
    if (this.first < 0) {
      if (world.eventIndex < this.opensAt && world.schedule.size < this.opensAtPending) return;
      if (!this.open(world)) return;
    }
    if (this.hops.length === this.sampleAt && !this.review(world)) return;
    const hops = this.hopsOf(event);
    if (hops >= LONG_CHAIN && this.recent.push(event) === 2 * RECENT) this.recent.splice(0, RECENT);
    this.hops.push(hops);
    this.times.push(Math.max(world.now, event.at));
  }

  fork(): StormWatch {
    const [hops, times, recent] = [this.hops.slice(), this.times.slice(), this.recent.slice()];
    return Object.assign(new StormWatch(), this, { hops, times, recent });
  }

  private open(world: World): boolean {
    // An untimed run has a horizon of its own, and its time need not advance.
    if (world.config.maxEvents === undefined || world.draws.strategy.order !== 'timed') {
      this.close(world);
      return false;
    }
    this.first = world.eventIndex + 1;
    this.hasPrograms = world.counters.programWork !== undefined;
    this.sampleAt = Math.max(128, 2 * world.schedule.size);
    this.samples = [this.sample(world)];
    return true;
  }

  private close(world: World): void {
    const { eventIndex, schedule } = world;
    this.opensAt =
      eventIndex + Math.max(Math.floor(this.gap / weightOf(world)), 8 * this.hops.length);
    this.opensAtPending = Math.max(leastPending(world), 2 * schedule.size);
    this.gap = Math.min(2 * this.gap, LONGEST_GAP);
    this.first = -1;
    [this.hops, this.times, this.recent] = [[], [], []];
  }

  /** 0 for an event that starts a chain. */
  private hopsOf({ kind, cause, at }: PendingEvent): number {
    const place = cause - this.first;
    const before = place < 0 ? 0 : (this.hops[place] ?? 0);
    if (kind === EventKind.message) return before + 1;
    if (kind === EventKind.disk) return before;
    if (kind === EventKind.fault || place < 0) return 0;
    const delayUs = at - (this.times[place] ?? 0);
    // The workload bounds what clients do, as long as time passes.
    if (delayUs <= 0) return before + 1;
    if (kind !== EventKind.timer) return 0;
    if (delayUs < PACED_US) return before + 1;
    return this.hasPrograms && delayUs <= INTERRUPTED_US ? before : 0;
  }

  private sample({ schedule, now }: World): Sample {
    let [chains, sum, mostHops] = [0, 0, 0];
    schedule.each((event) => {
      const hops = this.hopsOf(event);
      if (hops > 0) chains++;
      sum += hops;
      mostHops = Math.max(mostHops, hops);
    });
    return { events: this.hops.length, now, chains, meanHops: sum / (chains || 1), mostHops };
  }

  /** Returns whether the window stays open. */
  private review(world: World): boolean {
    const [before, last] = [this.samples.at(-1) as Sample, this.sample(world)];
    this.samples = [...this.samples, last];
    if (multiplies(world, this.samples) || requestsMultiply(world, this.samples)) {
      throw stormError(world, 'messages multiply', messagesIn(world));
    }
    const what = last.meanHops < LONG_CHAIN ? null : endlessIn(world, this.samples, this.recent);
    if (what !== null) throw stormError(world, what, this.recent);
    const grows = last.mostHops > 1.2 * before.mostHops || last.chains > 1.2 * before.chains;
    this.sampleAt *= 2;
    if (grows && last.events < LONGEST_WINDOW) return true;
    this.close(world);
    return false;
  }

  /** Names the messages in the error of a full queue, or of a storm that `event`'s node saw. */
  static explained(world: World, error: Error, event: PendingEvent): Error {
    if (!(error instanceof EndlessError)) return error;
    if (error.reason !== 'storm' && world.schedule.size < 1_000_000) return error;
    const messages = repeatedIn(world, error.reason === 'storm' ? [event] : messagesIn(world));
    if (messages.length === 0) return error;
    const text = [`${error.message}. These messages repeat:`, ...messages].join('\n  ');
    return new EndlessError(text, 'storm', { messages });
  }
}

function messagesIn({ schedule }: World): PendingEvent[] {
  const messages: PendingEvent[] = [];
  schedule.each((event) => {
    if (event.kind === EventKind.message) messages.push(event);
  });
  return messages;
}

/** A correct flood also fills the queue, but it sends no message twice over the same link. */
function multiplies(world: World, samples: readonly Sample[]): boolean {
  const [first, { chains, meanHops }] = [samples[0] as Sample, samples.at(-1) as Sample];
  if (chains * weightOf(world) < 50_000 || chains < 4 * first.chains || meanHops < 3) return false;
  const links = world.nodes.length * world.nodes.length;
  if (meanHops >= 7 && chains >= Math.max(250_000, 50 * links)) return true;
  return areRepeats(world, messagesIn(world), true);
}

/**
 * A burst fills the queue at once, and a rising load fills it slowly. Only where requests cause
 * more requests does it double whenever the events do, with longer chains each time.
 */
function requestsMultiply(world: World, samples: readonly Sample[]): boolean {
  const last = samples.slice(-4);
  const most = Math.max(1000, (world.config.maxEvents ?? 0) / EVENTS_PER_PART);
  if (last.length < 4 || (last[3] as Sample).chains < most) return false;
  const doubles = last.slice(1).every(({ chains, meanHops }, i) => {
    const before = last[i] as Sample;
    return chains >= 1.5 * before.chains && meanHops >= before.meanHops + 0.5;
  });
  if (!doubles) return false;
  const parts = messagesIn(world).filter(({ payload }) => (payload as AnyMessage).stream);
  return 2 * parts.length >= most && areRepeats(world, parts, true);
}

/**
 * A transfer or a client without pauses makes long chains too. So one more sign is not enough,
 * unless no correct program shows it.
 */
function endlessIn(
  world: World,
  samples: readonly Sample[],
  recent: readonly PendingEvent[],
): string | null {
  const [first, last] = [samples[0] as Sample, samples.at(-1) as Sample];
  const [early, before] = [samples.at(-3) ?? first, samples.at(-2) as Sample];
  const messages = recent.filter(({ kind }) => kind === EventKind.message);
  if (last.events >= 8192 && areErrors(messages)) return 'nodes answer errors with errors';
  const weight = weightOf(world);
  if (last.events * weight < 131_072) return null;
  if (last.now === before.now) return 'events cause each other, and no time passes';
  const { lastsUs = 0, maxEvents = Infinity } = world.config;
  const rate = (last.events - before.events) / (last.now - before.now);
  const expected = world.counters.events + rate * (endOf(world, lastsUs) - last.now);
  const grows =
    last.chains >= 2 * first.chains && last.chains > before.chains && before.chains > early.chains;
  const repeats = areRepeats(world, messages, false);
  const isTooLong = last.events * weight >= 262_144 && expected > maxEvents;
  if (grows && (isTooLong || (repeats && expected > Math.max(1_000_000, maxEvents / 10)))) {
    return 'ever more exchanges of messages never end';
  }
  return repeats && isTooLong ? 'an exchange of messages never ends' : null;
}

function stormError(world: World, what: string, events: readonly PendingEvent[]): EndlessError {
  const messages = repeatedIn(world, events);
  const when = `at ${Math.round(world.now / 1000)} ms, after ${world.counters.events} events`;
  const head = `the run grows without bound: ${what} (${when}). These repeat:`;
  return new EndlessError([head, ...messages].join('\n  '), 'storm', { messages });
}
