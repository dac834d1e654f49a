/** Judges what one watch delivers. Its first breach is its last, because more would follow from it. */
import { ALL, type Event, type Reply, type Request } from '../api.ts';
import { text } from '../codec.ts';
import type { History, Witness } from './history.ts';
import { covers, eventsOf } from './model.ts';
import type { Breach, Rule } from './names.ts';

type OnDeletion = (revision: number, keys: readonly string[], by: Witness) => void;

const changeText = ({ type, kv }: Event): string => `${type ?? 'PUT'} ${text(kv)}`;

export class Watch {
  /** The revision at which to resume it. */
  next: number;
  isOver = false;
  private readonly history: History;
  readonly request: Request;
  private readonly name: Witness;
  private readonly onDeletion: OnDeletion;
  private readonly delivered = new Set<string>();
  /** The member had applied this revision before it was asked for the watch. */
  private readonly floor: number;
  private bookmark = 0;
  private createdAt = 0;
  private isCreated = false;
  private hasBreach = false;

  constructor(
    history: History,
    member: string,
    request: Request,
    floor: number,
    onDeletion: OnDeletion,
  ) {
    this.history = history;
    this.request = request;
    this.floor = floor;
    this.onDeletion = onDeletion;
    this.name = () => `the watch ${text(request)} at ${member}`;
    this.next = request.start_revision ?? 0;
  }

  /** etcd serves a watch by different means, depending on where it starts. */
  private get kind(): string {
    const start = this.request.start_revision;
    if (!start) return 'a watch from now';
    return start > this.createdAt ? 'a watch from the future' : 'a watch from the past';
  }

  breach(rule: Rule, key: string, what: string): void {
    if (!this.hasBreach) this.history.breach(rule, key, `${this.name()} ${what}`);
    this.hasBreach = this.isOver = true;
  }

  see({ header, created, canceled, compact_revision: compacted, events = [] }: Reply): void {
    // The reference does not say what a negative start means. It must only do no harm to others.
    if (this.isOver || this.next < 0) return;
    const revision = header?.revision ?? 0;
    if (compacted) this.seeCompaction(compacted);
    if (canceled || compacted) this.isOver = true;
    else if (created) {
      this.isCreated = true;
      this.createdAt = revision;
      this.next ||= revision + 1;
    } else if (events.length > 0) this.seeEvents(events);
    else if (this.isCreated) this.seeProgress(revision);
  }

  private seeCompaction(revision: number): void {
    const ends = `ends with compact_revision=${revision}`;
    if (revision > this.history.compaction.requested)
      this.breach(
        'compaction',
        'a watch ends at an unknown compaction',
        `${ends}, which no request asked for`,
      );
    if (this.request.start_revision && revision <= this.next)
      this.breach(
        'compaction',
        'a watch ends needlessly',
        `${ends}, but is at revision ${this.next}`,
      );
    this.next = Math.max(this.next, revision);
  }

  private seeProgress(revision: number): void {
    const notice = `gets a progress notice for revision ${revision}`;
    if (this.delivered.size > 0 && revision < this.next - 1)
      this.breach(
        'watch-ordered',
        'a progress notice',
        `${notice} after an event of ${this.next - 1}`,
      );
    for (let passed = Math.max(this.next, this.bookmark + 1); passed <= revision; passed++)
      this.history.when([passed - 1, passed], () => {
        const [missed] = this.expected(passed);
        if (missed)
          this.breach('watch-bookmarkable', this.kind, `${notice} without ${changeText(missed)}`);
      });
    this.bookmark = Math.max(this.bookmark, revision);
  }

  private seeEvents(events: readonly Event[]): void {
    this.history.seeKeys(
      events.map(({ kv }) => kv),
      this.name,
    );
    let least = this.next;
    for (const event of events) {
      const [change, revision] = [changeText(event), event.kv.mod_revision];
      if (this.delivered.has(change))
        this.breach('watch-unique', this.kind, `gets ${change} twice`);
      if (revision < least && this.delivered.size === 0 && !this.request.start_revision)
        this.breach(
          'watch-starts',
          revision > this.floor ? 'a write overlaps the creation' : 'an earlier write',
          `gets ${change}, but was created at revision ${least - 1}`,
        );
      if (revision < least)
        this.breach('watch-ordered', this.kind, `gets ${change} when it is at revision ${least}`);
      if (revision <= this.bookmark)
        this.breach(
          'watch-bookmarkable',
          this.kind,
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
          `a watch gets a ${event.type ?? 'PUT'} that did not happen`,
          `gets ${change}, which is no part of ${history.revisionText(revision)}`,
        );
      const mayLack = event.prev_kv === undefined && history.compaction.requested >= revision;
      const [own, other] = [event.prev_kv, right].map((kv) => text(kv ?? 'none'));
      if (own !== other && !mayLack)
        history.breach(
          'watch-prev-kv',
          `${event.prev_kv ? 'wrong' : 'missing'} in a ${event.type ?? 'PUT'}`,
          `${this.name()} gets ${change} with prev_kv=${own} in place of ${other}`,
        );
    }
    const [missed] = due.values();
    if (missed === undefined) return;
    const later = got.length > 0 ? 'watch-atomic' : 'watch-reliable';
    const { requested } = history.compaction;
    this.breach(
      revision === request.start_revision ? 'watch-resumable' : later,
      `misses a ${missed.type ?? 'PUT'}${revision <= requested ? ' that a compaction has reached' : ''}`,
      `misses ${changeText(missed)} of ${history.revisionText(revision)}` +
        (requested > 0 ? `; the highest Compact had revision=${requested}` : ''),
    );
  }

  /** A put up to this revision for which it still waits. */
  lag(revision: number): Breach | null {
    if (this.isOver || !this.isCreated || this.request.filters?.includes('NOPUT')) return null;
    const due = this.history
      .stateAt(revision)
      .find((kv) => kv.mod_revision >= this.next && covers(this.request, kv));
    return due
      ? { key: this.kind, message: `${this.name()} has been waiting for revision ${this.next}` }
      : null;
  }
}
