/** Checks what the nodes observe, and what clients read. Each check throws its name. */
import type { Process } from './cluster.ts';

interface Observed {
  readonly role?: string;
  readonly term: number;
  readonly commitIndex: number;
  readonly log?: readonly { readonly term: number }[];
  readonly snapshot?: { readonly lastIncludedIndex: number; readonly lastIncludedTerm: number };
  readonly decisions?: Map<number, unknown> | Record<number, unknown>;
  readonly lastApplied?: number;
  readonly appliedData?: object;
  readonly electorates?: readonly string[][];
}

/** What is known of one process. */
interface Seen {
  /** Its last committed entry, or its last decided slot. */
  reached: number;
  members?: readonly string[] | undefined;
  applied?: number | undefined;
  led?: { readonly term: number; readonly lastIndex: number };
  readonly slots: Set<unknown>;
}

/** After an event, this many of the latest entries are compared. */
const WINDOW = 8;

export class Checks {
  private readonly facts = new Map<string, unknown>();
  /** By index: the term in which the entry was first seen committed. */
  private readonly committedIn: number[] = [];
  private readonly seen = new WeakMap<Process, Seen>();

  of(process: Process): Seen {
    return this.seen.getOrInsertComputed(process, () => ({ reached: 0, slots: new Set() }));
  }

  check(process: Process): void {
    const state = process.node?.observe() as Observed;
    const { appliedData, lastApplied, decisions = {} } = state;
    const seen = this.of(process);
    seen.members = state.electorates?.flat();
    if (appliedData !== undefined && lastApplied !== seen.applied) {
      seen.applied = lastApplied;
      const data = Object.entries(appliedData).toSorted(([a], [b]) => (a < b ? -1 : 1));
      this.expectOne('same data', lastApplied, JSON.stringify(data));
    }
    for (const [slot, value] of decisions instanceof Map ? decisions : Object.entries(decisions)) {
      if (seen.slots.has(slot)) continue;
      seen.slots.add(slot);
      seen.reached = Math.max(seen.reached, Number(slot));
      this.expectOne('agreement', slot, JSON.stringify(value));
    }
    if (state.log !== undefined) this.checkRaft(process.id, state, seen);
  }

  private checkRaft(id: string, state: Observed, seen: Seen): void {
    const { role, term, commitIndex, log = [], snapshot } = state;
    const base = snapshot?.lastIncludedIndex ?? 0;
    const lastIndex = base + log.length;
    const termAt = (i: number) =>
      i === base ? snapshot?.lastIncludedTerm : log[i - base - 1]?.term;
    seen.reached = commitIndex;
    for (let i = Math.max(base, lastIndex - WINDOW) + 1; i <= lastIndex; i++) {
      const entry = `${termAt(i - 1) ?? 0} ${JSON.stringify(log[i - base - 1])}`;
      this.expectOne('log matching', `${i} ${termAt(i)}`, entry);
    }
    for (let i = Math.max(base, commitIndex - WINDOW, 1); i <= commitIndex; i++) {
      this.expectOne('state machine safety', i, termAt(i));
      this.committedIn[i] ??= term;
    }
    if (role !== 'leader') return;
    this.expectOne('election safety', term, id);
    if (seen.led?.term !== term) {
      const index = this.committedIn.findLastIndex((inTerm) => inTerm < term);
      const committed = this.facts.get(`state machine safety ${index}`);
      if (index > base && termAt(index) !== committed) throw new Error('leader completeness');
    } else if (lastIndex < seen.led.lastIndex) throw new Error('leader append-only');
    seen.led = { term, lastIndex };
  }

  private expectOne(check: string, key: unknown, value: unknown): void {
    if (this.facts.getOrInsert(`${check} ${String(key)}`, value) !== value) throw new Error(check);
  }
}

/**
 * A read is stale if its value was known to be written before a later write began, and that write
 * was known before the read began. Each method returns the function that takes the answer.
 */
export class Reads {
  private readonly writes = new Map<unknown, { beganAt: number; knownAt: number }>([
    [null, { beganAt: -1, knownAt: -1 }],
  ]);
  /** By key: when the latest known write began. */
  private readonly latest = new Map<string, number>();

  put(key: string, value: number): () => void {
    this.writes.set(value, { beganAt: performance.now(), knownAt: Infinity });
    return () => this.learn(key, value, -1);
  }

  get(key: string): (result: unknown) => void {
    const latest = this.latest.get(key) ?? -1;
    return (result) => this.learn(key, result ?? null, latest);
  }

  private learn(key: string, value: unknown, latest: number): void {
    const write = this.writes.get(value);
    if (write === undefined || write.knownAt < latest) throw new Error('stale read');
    write.knownAt = Math.min(write.knownAt, performance.now());
    this.latest.set(key, Math.max(this.latest.get(key) ?? -1, write.beganAt));
  }
}
