/**
 * The order of late timers. Node keeps one list of timers for each delay. It takes the lists by
 * their expiry, and runs all due timers of a list before any of the next.
 */

interface Scheduled {
  readonly ms: number;
  readonly at: number;
  readonly order: number;
}

interface List {
  readonly ms: number;
  readonly timers: Set<Scheduled>;
  /**
   * The time and order of its first timer. If the program clears or refreshes that timer, they stay
   * until the time has come.
   */
  at: number;
  order: number;
}

type Expiry = Pick<Scheduled, 'at' | 'order'>;

const byExpiry = (a: Expiry, b: Expiry): number => a.at - b.at || a.order - b.order;

/** In each method, `awakeAt` is the time up to which the process has run its timers. */
export class TimerLists {
  private readonly byDelay = new Map<number, List>();
  private readonly byTimer = new Map<Scheduled, List>();

  add(timer: Scheduled, awakeAt: number): void {
    const { ms, at, order } = timer;
    const list = this.byDelay.get(ms) ?? { ms, timers: new Set(), at, order };
    list.timers.add(timer);
    this.byDelay.set(ms, list);
    this.byTimer.set(timer, list);
    renew(list, awakeAt);
  }

  remove(timer: Scheduled, awakeAt: number, keepsEmptyList: boolean): void {
    const list = this.byTimer.get(timer);
    if (list === undefined) return;
    renew(list, awakeAt);
    list.timers.delete(timer);
    this.byTimer.delete(timer);
    if (list.timers.size === 0 && !keepsEmptyList) this.byDelay.delete(list.ms);
  }

  /** A timer that is in no list keeps the place that its own time gives it. */
  inOrder<Timer extends Scheduled>(due: readonly Timer[], awakeAt: number): Timer[] {
    const expiryOf = (timer: Timer): Expiry => {
      const list = this.byTimer.get(timer);
      if (list !== undefined) renew(list, awakeAt);
      return list ?? timer;
    };
    return due.toSorted((a, b) => byExpiry(expiryOf(a), expiryOf(b)) || byExpiry(a, b));
  }

  clear(): void {
    this.byDelay.clear();
    this.byTimer.clear();
  }
}

/** Node has woken at the list's expiry, and has moved it to the first timer that is left. */
function renew(list: List, awakeAt: number): void {
  if (list.at > awakeAt) return;
  const [first = list] = list.timers;
  list.at = first.at;
  list.order = first.order;
}
