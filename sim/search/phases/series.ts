/** Series of requests within one phase. They fill buffers, wrap counters and leave nodes behind. */
import { endingIn, type World } from '../../engine/index.ts';
import type { Rng } from '../rng.ts';
import { weightOf } from '../turns/weight.ts';

/** The second series meets what the first has left, often under another leader. */
const SERIES_PER_RUN = 2;
/** This share of a run's operations begins a series, while any is left. */
const BEGIN_PERCENT = 40;
/** The size of the largest series, unless the scenario states `bounds.requests`. */
const USUAL_SIZE = 128;
/** A bound may stand for "no limit", and the cost of a run grows faster than its length. */
const LARGEST_SIZE = 1024;
/** Limits of every magnitude are equally likely, so a size is halved up to this many times. */
const MOST_HALVINGS = 6;
/** A limit is often a power of two, which a series exceeds by up to this many requests. */
const MOST_EXCESS = 8;
/** Ordinary runs reach a bound of this many requests. */
const FEW_REQUESTS = 8;
/** Each event of a series adds this many to the run, because recovery may repeat its work. */
const EVENTS_PER_EVENT = 3;
/**
 * Handlers and invariants often read a whole state, so an event costs as much as the world has
 * values. Without this limit, a few runs with large states take most of a search's time.
 */
const USUAL_WORK = 10_000_000;
const EVENTS_PER_WEIGHING = 64;

/** The requests that series add to a run's budget. */
export const SERIES_REQUESTS = SERIES_PER_RUN * (USUAL_SIZE + MOST_EXCESS);

/** A long run would leave no time after its faults for end-of-run invariants. */
export function allowsSeries(world: World): boolean {
  return endingIn(world).length === 0 && sizeFor(world) > FEW_REQUESTS;
}

function sizeFor({ config }: World): number {
  return Math.min(config.bounds?.requests ?? USUAL_SIZE, LARGEST_SIZE);
}

/** Decides when the series of one run begin and end, and so how long that run is. */
export class Series {
  private readonly rng: Rng;
  private readonly world: World;
  private readonly size: number;
  private readonly usualEvents: number;
  private eventsLeft: number;
  private events = 0;
  private workLeft: number;
  private seriesLeft = SERIES_PER_RUN;
  private requestsLeft = 0;
  private eventsSinceRequest = 0;

  /** `usualEvents` is the length of the run without a series. */
  constructor(rng: Rng, world: World, usualEvents: number) {
    this.rng = rng;
    this.world = world;
    this.size = sizeFor(world);
    this.usualEvents = usualEvents;
    this.eventsLeft = usualEvents;
    // A larger series has both more events and larger states.
    const scale = Math.max(1, this.size / USUAL_SIZE);
    this.workLeft = USUAL_WORK * scale * scale;
  }

  get isInProgress(): boolean {
    return this.requestsLeft > 0;
  }

  /** Counts the next event. False if the run has none left. */
  takeEvent(): boolean {
    if (this.isInProgress) {
      this.eventsLeft += EVENTS_PER_EVENT;
      // A network that never falls quiet would make the run endless.
      if (++this.eventsSinceRequest > this.usualEvents) this.requestsLeft = 0;
    }
    if (++this.events > this.usualEvents && this.events % EVENTS_PER_WEIGHING === 0) {
      const affordable = Math.floor(this.workLeft / EVENTS_PER_WEIGHING);
      this.workLeft -= EVENTS_PER_WEIGHING * weightOf(this.world, affordable);
    }
    return this.eventsLeft-- > 0 && this.workLeft > 0;
  }

  /** An ordinary operation has started, which may become the first of a series. */
  afterOperation(): void {
    const { rng } = this;
    if (this.seriesLeft === 0 || rng.below(100) >= BEGIN_PERCENT) return;
    this.seriesLeft--;
    this.eventsSinceRequest = 0;
    this.requestsLeft = (this.size >> rng.below(MOST_HALVINGS + 1)) + rng.below(MOST_EXCESS);
  }

  /** The series ends early if its next request could not be sent. */
  afterRequest(isSent: boolean): void {
    this.eventsSinceRequest = 0;
    this.requestsLeft = isSent ? this.requestsLeft - 1 : 0;
  }
}
