/**
 * The work that Node would do in the background, such as a digest or a read. Its end is an event of
 * the engine. Unlike timers, two pieces of work may end in either order.
 */

export interface WorkEvent {
  readonly kind: 'work';
  readonly name: string;
  readonly key: string;
}

/** The name of the work that ends in the rejection of a write. */
export const FAILED_WRITE = 'failed-write';

interface Work {
  readonly event: WorkEvent;
  /** Null if it has ended ahead of its event. */
  done: (() => void) | null;
}

export class OpenWork {
  private readonly open = new Map<string, Work>();
  /** What the engine does not know yet. */
  private readonly fresh = new Set<Work>();

  /** The key is the lowest free one, so that removing an event renames few others. */
  add(what: string, done: () => void): void {
    // A name must be one word in the name of an event.
    const name = what.replace(/^(?:a|the) /, '').replaceAll(/[^\w.]+/g, '-');
    let key = '';
    for (let count = 2; this.open.has(idOf({ name, key })); count++) key = String(count);
    const work: Work = { event: { kind: 'work', name, key }, done };
    this.open.set(idOf(work.event), work);
    this.fresh.add(work);
  }

  /** Returns what goes on after the work. */
  take(event: WorkEvent): Work['done'] {
    const done = this.open.get(idOf(event))?.done ?? null;
    this.open.delete(idOf(event));
    return done;
  }

  /** Takes the oldest work ahead of its event. A write that is retried needs time to pass. */
  takeEarly(): Work['done'] {
    for (const [id, work] of this.open) {
      const { event, done } = work;
      if (done === null || event.name === FAILED_WRITE) continue;
      work.done = null;
      if (this.fresh.delete(work)) this.open.delete(id);
      return done;
    }
    return null;
  }

  /** The events that the engine must now schedule. */
  takeFresh(): WorkEvent[] {
    if (this.fresh.size === 0) return [];
    const events = Array.from(this.fresh, ({ event }) => event);
    this.fresh.clear();
    return events;
  }
}

function idOf({ name, key }: Pick<WorkEvent, 'name' | 'key'>): string {
  return `${name}/${key}`;
}
