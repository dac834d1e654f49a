/** Judges what one watch delivers. Its first breach is its last, because more would follow from it. */
import { ALL, type Event, type Reply, type Request } from '../api.ts';
import { text } from '../codec.ts';
import type { History, Witness } from './history.ts';
import { covers, eventsOf } from './model.ts';
import type { Rule } from './names.ts';

type OnDeletion = (revision: number, keys: readonly string[], by: Witness) => void;

const changeText = ({ type, kv }: Event): string => `${type ?? 'PUT'} ${text(kv)}`;

export class Watch {
  /** The revision at which to resume it. */
  next: number;
  isOver = false;
  private readonly history: History;
  private readonly request: Request;
  private readonly name: Witness;
  private readonly onDeletion: OnDeletion;
  private readonly delivered = new Set<string>();
  private bookmark = 0;
  private isCreated = false;
  private hasBreach = false;

  constructor(history: History, member: string, request: Request, onDeletion: OnDeletion) {
    [this.history, this.request, this.onDeletion] = [history, request, onDeletion];
    this.name = () => `the watch ${text(request)} at ${member}`;
    this.next = request.start_revision ?? 0;
  }

  private breach(rule: Rule, what: string): void {
    if (!this.hasBreach) this.history.breach(rule, `${this.name()} ${what}`);
    this.hasBreach = this.isOver = true;
  }

  see({ header, created, canceled, compact_revision: compacted, events = [] }: Reply): void {
    if (this.isOver) return;
    const revision = header?.revision ?? 0;
    if (compacted && compacted > this.history.compaction.requested)
      this.breach(
        'compaction',
        `ends with compact_revision=${compacted}, which no request asked for`,
      );
    if (canceled || compacted)
      [this.isOver, this.next] = [true, Math.max(this.next, compacted ?? 0)];
    else if (created) [this.isCreated, this.next] = [true, this.next || revision + 1];
    else if (events.length > 0) this.seeEvents(events);
    else if (this.isCreated) this.bookmark = Math.max(this.bookmark, revision);
  }

  private seeEvents(events: readonly Event[]): void {
    this.history.seeKeys(
      events.map(({ kv }) => kv),
      this.name,
    );
    let least = this.next;
    for (const event of events) {
      const [change, revision] = [changeText(event), event.kv.mod_revision];
      if (this.delivered.has(change)) this.breach('watch-unique', `gets ${change} twice`);
      if (revision < least && this.delivered.size === 0 && !this.request.start_revision)
        this.breach('watch-starts', `gets ${change}, but was created at revision ${least - 1}`);
      if (revision < least)
        this.breach('watch-ordered', `gets ${change} when it is at revision ${least}`);
      if (revision <= this.bookmark)
        this.breach(
          'watch-bookmarkable',
          `gets ${change} after a progress notice for revision ${this.bookmark}`,
        );
      this.delivered.add(change);
      least = revision;
    }
    const seesAll =
      this.request.key === ALL.key &&
      this.request.range_end === ALL.range_end &&
      !this.request.filters;
    for (; this.next <= least && !this.hasBreach; this.next++) {
      const revision = this.next;
      const own = events.filter(({ kv }) => kv.mod_revision === revision);
      this.history.when([revision - 1, revision], () => this.compare(revision, own));
      // A compaction may have taken a part of it, which `compare` reports under its own name.
      if (revision <= this.history.compaction.requested) continue;
      if (
        seesAll &&
        !this.hasBreach &&
        own.length > 0 &&
        own.every(({ type }) => type === 'DELETE')
      )
        this.onDeletion(
          revision,
          own.map(({ kv }) => kv.key),
          this.name,
        );
    }
  }

  private expected(revision: number): Event[] {
    const { request, history } = this;
    return eventsOf(revision, history.stateAt(revision - 1), history.stateAt(revision)).filter(
      ({ type, kv }) => covers(request, kv) && !request.filters?.includes(`NO${type ?? 'PUT'}`),
    );
  }

  private compare(revision: number, got: readonly Event[]): void {
    const { history, request } = this;
    const due = new Map(this.expected(revision).map((one) => [changeText(one), one]));
    for (const event of got) {
      const change = changeText(event);
      const right = request.prev_kv ? due.get(change)?.prev_kv : undefined;
      if (!due.delete(change))
        return this.breach(
          'one-history',
          `gets ${change}, which is no part of ${history.revisionText(revision)}`,
        );
      const mayLack = event.prev_kv === undefined && history.compaction.requested >= revision;
      const [own, other] = [event.prev_kv, right].map((kv) => text(kv ?? 'none'));
      if (own !== other && !mayLack)
        history.breach(
          'watch-prev-kv',
          `${this.name()} gets ${change} with prev_kv=${own} in place of ${other}`,
        );
    }
    const [missed] = due.keys();
    if (missed === undefined) return;
    const later = got.length > 0 ? 'watch-atomic' : 'watch-reliable';
    const { requested } = history.compaction;
    this.breach(
      revision === request.start_revision ? 'watch-resumable' : later,
      `misses ${missed} of ${history.revisionText(revision)}` +
        (requested > 0 ? `; the highest Compact had revision=${requested}` : ''),
    );
  }

  /** A put up to this revision for which it still waits. */
  lag(revision: number): string | null {
    if (this.isOver || !this.isCreated || this.request.filters?.includes('NOPUT')) return null;
    const due = this.history
      .stateAt(revision)
      .find((kv) => kv.mod_revision >= this.next && covers(this.request, kv));
    return due ? `${this.name()} has been waiting for revision ${this.next}` : null;
  }
}
