/**
 * Shares a timed shrink between threads. Most candidates pass, so workers play those that come next
 * if the current one does. The shrinker skips a candidate that is known to pass, and counts its
 * cost as if it had played it. It plays all others itself, so threads cannot change its result.
 */
import {
  draftOf,
  reopen,
  settlerOf,
  sourceOf,
  subjectOf,
  type SubjectSource,
} from '../load/run/index.ts';
import type { Edit } from '../scenario/index.ts';
import { isSameKind } from './steps/index.ts';
import { Pool, type Jobs, type Task } from '../support/threads/index.ts';
import { drive, realMs } from '../support/io/index.ts';
import { costOf, play, type Cost, type Failure, type Shortcuts, type Work } from '../play/index.ts';

export interface Candidate extends Failure {
  /** What the text of its subject lacks. Checking a long text for each candidate would be slow. */
  readonly unwritten?: () => readonly Edit[];
}

/** A candidate as it is sent to the workers. */
interface Offer extends Pick<Failure, 'seed' | 'timeline' | 'violation' | 'shortWaitUs'> {
  readonly text: string;
  readonly shortcuts: Shortcuts;
  /** Shared; indexed by `Field`. */
  readonly slot: Int32Array;
}

const Field = { state: 0, events: 1, work: 2 } as const;
const SLOT_BYTES = Object.keys(Field).length * Int32Array.BYTES_PER_ELEMENT;

/** `closed`: the shrinker has to play it itself, or no longer needs it. */
const State = { free: 0, taken: 1, passed: 2, closed: 3 } as const;

/** A worker has to load and start the programs, so by default none joins a shorter shrink. */
const ALONE_MS = 2000;
/** A candidate further ahead is rarely reached. */
const MOST_THREADS = 8;
const OFFERS_PER_THREAD = 2;

type Channel = InstanceType<typeof BroadcastChannel>;

export class Lookahead {
  private readonly threads: number;
  private readonly startsAt: number;
  private workers: { readonly pool: Pool<Input, void>; readonly channel: Channel } | null;
  /** By the JSON of what is played, in the order in which the shrinker expects to need them. */
  private offers = new Map<string, { readonly offer: Offer; readonly candidate: Candidate }>();

  constructor({ threads, isLazy }: Jobs) {
    this.threads = Math.min(threads, MOST_THREADS);
    this.startsAt = realMs() + (isLazy ? ALONE_MS : 0);
    this.workers = null;
  }

  /** The cost of `current` if it is known to pass, and otherwise null. */
  *costIfPassed(
    current: Candidate,
    next: Iterable<Candidate>,
    shortcuts: Shortcuts,
    isOver: () => boolean,
  ): Work<Cost | null> {
    // A worker cannot load a rule that is a function in a test.
    const isPortable = (current.subject.scenario.test?.rules.length ?? 0) === 0;
    if (!isPortable || current.timeline === undefined || realMs() < this.startsAt) return null;
    const candidates = [current];
    for (const one of next) if (candidates.push(one) > OFFERS_PER_THREAD * this.threads) break;
    this.offer(candidates, shortcuts);
    const [first, ...later] = this.offers.values();
    const slot = first?.offer.slot as Int32Array;
    // This thread never waits. While a worker has its candidate, it plays later ones.
    for (const { offer, candidate } of later) {
      if (stateOf(slot) !== State.taken || isOver()) break;
      const isMoot = () => isOver() || stateOf(slot) === State.closed;
      if (take(offer.slot)) yield* playOffer(offer, candidate, isMoot);
    }
    if (Atomics.exchange(slot, Field.state, State.closed) !== State.passed) return null;
    return { events: Atomics.load(slot, Field.events), work: Atomics.load(slot, Field.work) };
  }

  /** Call it right after an `await`. In a run, a worker would inherit this thread's one core. */
  startWorkers(): void {
    const pool = this.workers?.pool;
    if (pool !== undefined) while (pool.left > 0) pool.start(pool.take());
  }

  /** Ends the workers. They start again if they are needed. */
  async close(): Promise<void> {
    const { workers } = this;
    this.workers = null;
    workers?.channel.close();
    await workers?.pool.close();
  }

  /** Replaces the open offers. */
  private offer(candidates: readonly Candidate[], shortcuts: Shortcuts): void {
    const earlier = this.offers;
    this.offers = new Map();
    for (const [i, candidate] of candidates.entries()) {
      const { subject, seed, timeline, violation, shortWaitUs, unwritten } = candidate;
      const { text } = unwritten ? draftOf(subject).with(unwritten()) : subject;
      const run = { text, seed, ...(timeline && { timeline }), shortWaitUs, shortcuts };
      const key = JSON.stringify(run);
      if (this.offers.has(key)) continue;
      const known = earlier.get(key)?.offer;
      const offer = known ?? { ...run, violation, slot: newSlot() };
      if (known === undefined && i > 0) this.send(offer, candidate);
      this.offers.set(key, { offer, candidate });
      earlier.delete(key);
    }
    for (const { offer } of earlier.values()) Atomics.store(offer.slot, Field.state, State.closed);
  }

  private send(offer: Offer, { subject }: Candidate): void {
    if (this.workers === null) {
      const input = { subject: sourceOf(subject), channel: `schism shrink ${crypto.randomUUID()}` };
      const pool = new Pool(task, input, this.threads - 1, { onReply() {} });
      this.workers = { pool, channel: new BroadcastChannel(input.channel) };
    }
    // oxlint-disable-next-line require-post-message-target-origin -- a thread has no origin
    this.workers.channel.postMessage(offer);
  }
}

const newSlot = (): Int32Array => new Int32Array(new SharedArrayBuffer(SLOT_BYTES));
const stateOf = (slot: Int32Array): number => Atomics.load(slot, Field.state);
const take = (slot: Int32Array): boolean =>
  Atomics.compareExchange(slot, Field.state, State.free, State.taken) === State.free;

/** Plays an offer that this thread has taken, and publishes the result. */
function* playOffer({ slot, shortcuts }: Offer, run: Failure, isMoot = () => false): Work<void> {
  let isStopped = false;
  const interrupted = () => (isStopped ||= isMoot() || stateOf(slot) !== State.taken);
  let state: number = State.closed;
  try {
    const world = (yield* play(run, shortcuts, interrupted))?.world;
    if (world && !isStopped && !(world.violation && isSameKind(world.violation, run.violation))) {
      const { events, work } = costOf(world);
      slot.set([events, work], Field.events);
      // A slot holds only integers of 32 bits.
      if (slot[Field.work] === work) state = State.passed;
    }
  } catch {
    // The shrinker gets the same error if it reaches this candidate.
  }
  Atomics.compareExchange(slot, Field.state, State.taken, state);
}

interface Input {
  readonly subject: SubjectSource;
  /** The name of the channel on which the offers come. */
  readonly channel: string;
}

/** @public The worker task. Its one part lasts until the worker is ended. */
export const task: Task<Input, void> = {
  module: 'sim/shrink/lookahead.ts',
  async open(input) {
    const events = process.getBuiltinModule('node:events');
    const messages = events.on(new BroadcastChannel(input.channel), 'message');
    const opened = await reopen(input.subject);
    const settle = settlerOf(opened);
    return async () => {
      for await (const [message] of messages) {
        const offer = (message as { data: Offer }).data;
        if (!take(offer.slot)) continue;
        const subject = subjectOf(offer.text, opened.file, opened.catalogue);
        await drive(playOffer(offer, { ...offer, subject, steps: [], atEnd: false }), settle);
      }
    };
  },
};
