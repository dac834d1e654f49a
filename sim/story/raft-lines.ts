/** Story lines for programs that implement Raft: terms, leaders and logs instead of raw JSON. */
import type { LogView, Observation, Violation } from '../engine/index.ts';
import type { Line, Timeline } from './timeline.ts';

/** The fields of `observe` that these lines replace. */
export const RAFT_FIELDS = ['role', 'term', 'commitIndex', 'lastApplied', 'log', 'snapshot'];

/** Limits for Raft lines and for final messages. Faults and conflicting facts do not count. */
const [MOST_LINES, MOST_MESSAGES] = [26, 3];

/** How much a line helps to explain a violation. */
const RANK = { routine: 0, candidate: 1, lastOfTerm: 2, change: 3 } as const;

export class RaftLines {
  private readonly timeline: Timeline;
  /** By node: its last observation, also while it is down. */
  private readonly seen: (Observation | undefined)[] = [];
  /** Nodes whose new process has observed nothing yet. */
  private readonly starting = new Set<number>();
  private readonly ranks = new Map<Line, number>();
  /** By node, term and verb: the latest such line. */
  private readonly latest = new Map<string, Line>();

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  see(node: number, now: Observation, isStart: boolean): void {
    const { log, epoch, decided, role } = now;
    const before = this.seen[node];
    if (isStart) this.starting.add(node);
    if (log === null || (now === before && !isStart)) return;
    this.seen[node] = now;
    if (this.starting.delete(node) || !before?.log) {
      const isEmpty = epoch === 0 && log.lastIndex === 0;
      if (before === undefined && isEmpty) return;
      this.add(node, `starts in term ${epoch} with ${logText(log)}`, RANK.change);
      return;
    }
    if (now.leads && !(before.leads && before.epoch === epoch)) {
      this.add(node, `becomes leader of term ${epoch} with ${logText(log)}`, RANK.change);
    } else if (before.leads && !now.leads) {
      this.add(node, `steps down in term ${epoch}`, RANK.change);
    } else if (role === 'candidate' && epoch !== before.epoch) {
      this.add(node, `becomes candidate in term ${epoch}`, RANK.candidate);
    }
    this.logChanges(node, epoch, before.log, log);
    if (decided > before.decided) this.repeat(node, epoch, 'commits', `up to entry ${decided}`);
  }

  /** Keeps only the last few messages, because hundreds of heartbeats explain nothing. */
  select(lines: readonly Line[], { facts, event }: Violation): Set<Line> {
    const events = new Set([event, ...facts.map((fact) => fact.event)]);
    const own = lines.filter((line) => this.ranks.has(line));
    const rankOf = (line: Line) => this.ranks.get(line) ?? 0;
    const ranked = own.toSorted((a, b) => rankOf(b) - rankOf(a) || b.order - a.order);
    const messages = lines.filter((line) => line.kind === 'message' && line.isUnfinished !== true);
    return new Set([
      ...lines.filter(({ kind }) => kind === 'fault' || kind === 'process'),
      ...own.filter((line) => events.has(line.event)),
      ...ranked.slice(0, MOST_LINES),
      ...messages.slice(-MOST_MESSAGES),
    ]);
  }

  private logChanges(node: number, term: number, old: LogView, log: LogView): void {
    if (log.firstIndex > old.firstIndex) {
      this.repeat(node, term, 'has', `a snapshot up to entry ${log.firstIndex - 1}`);
    }
    let next = Math.max(old.firstIndex, log.firstIndex);
    while (next <= old.lastIndex && old.termAt(next) === log.termAt(next)) next++;
    if (next <= old.lastIndex) this.add(node, `drops ${entriesText(old, next)}`, RANK.change);
    if (next <= log.lastIndex) this.repeat(node, term, 'appends', entriesText(log, next));
  }

  private repeat(node: number, term: number, verb: string, what: string): void {
    const key = `${node} ${term} ${verb}`;
    const earlier = this.latest.get(key);
    if (earlier !== undefined) this.ranks.set(earlier, RANK.routine);
    this.latest.set(key, this.add(node, `${verb} ${what}`, RANK.lastOfTerm));
  }

  private add(node: number, text: string, rank: number): Line {
    const line = this.timeline.add('state', [node], `${this.timeline.name(node)} ${text}`);
    this.ranks.set(line, rank);
    return line;
  }
}

function logText(log: LogView): string {
  const { lastIndex } = log;
  if (lastIndex === 0) return 'an empty log';
  return `a log up to entry ${lastIndex} (term ${log.termAt(lastIndex)})`;
}

/** `entries 3–5 (terms 1 to 2)`: from an index to the end of the log. */
function entriesText(log: LogView, from: number): string {
  const { lastIndex } = log;
  const [first, last] = [log.termAt(from), log.termAt(lastIndex)];
  const terms = first === last ? `term ${first}` : `terms ${first} to ${last}`;
  return `${from === lastIndex ? `entry ${from}` : `entries ${from}–${lastIndex}`} (${terms})`;
}
