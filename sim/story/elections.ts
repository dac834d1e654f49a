/** Tracks leaders, failed elections, and stale leaders that have not noticed their successor. */
import type { Observation, PendingEvent, WorldView } from '../engine/index.ts';
import { list } from '../faults/index.ts';
import { count, ranges, type DeferredText } from './format.ts';

/** What changed about leadership in one event. */
export type Change =
  | { readonly type: 'elected'; readonly text: string; readonly details: readonly DeferredText[] }
  | { readonly type: 'deposed'; readonly text: string };

export class Elections {
  /** The epoch that each node leads, or null. */
  private readonly leads: (number | null)[];
  /** The last epoch in which each node was a candidate. */
  private readonly lastCandidacy: number[];
  /** Candidacies since the last successful election. */
  private attempts: { readonly node: string; readonly epoch: number }[] = [];
  private readonly won = new Set<number>();
  private votes: readonly string[] = [];
  private readonly word: string;

  constructor(nodes: number, word: string) {
    this.leads = Array.from({ length: nodes }, () => null);
    this.lastCandidacy = Array.from({ length: nodes }, () => -1);
    this.word = word;
  }

  /** Saves a candidate's votes before an event, because they are cleared when it becomes leader. */
  before(world: WorldView, event: PendingEvent): void {
    const state: { votesGranted?: unknown } | null = world.nodes[event.actor]?.state ?? null;
    const votes = state?.votesGranted;
    this.votes = Array.isArray(votes) ? (votes as string[]).slice() : [];
  }

  /** Observes a node after an event. Returns null if its leadership did not change. */
  see(world: WorldView, node: number, seen: Observation | null, from: number): Change | null {
    const before = this.leads[node] ?? null;
    const now = seen !== null && seen.leads ? seen.epoch : null;
    this.leads[node] = now;
    const name = world.nodeIds[node] as string;
    if (seen !== null && now === null) this.recordCandidacy(node, name, seen);
    if (now === before) return null;
    if (now !== null) return this.elected(world, node, now, from);
    // A crash does not count as stepping down.
    if (seen === null) return null;
    const sender = world.nodeIds[from];
    const why =
      sender !== undefined && seen.epoch > (before ?? 0)
        ? `learns of ${this.word} ${seen.epoch} from ${sender} and `
        : '';
    return { type: 'deposed', text: `${name} ${why}steps down` };
  }

  /**
   * Returns a function that describes the failed elections, or returns null if there were none.
   * Call it after the run has ended, because a current candidate may still win.
   */
  failed(): () => string | null {
    const { attempts } = this;
    this.attempts = [];
    return () => this.failedOf(attempts);
  }

  private failedOf(all: Elections['attempts']): string | null {
    const { word } = this;
    // A node that does not know that a term was won may still campaign in it.
    const attempts = all.filter(({ epoch }) => !this.won.has(epoch));
    if (attempts.length === 0) return null;
    const epochs = [...new Set(attempts.map(({ epoch }) => epoch))].sort((a, b) => a - b);
    const names = [...new Set(attempts.map(({ node }) => node))].sort(byName);
    const times = attempts.length > names.length ? ` (${count(attempts.length, 'attempt')})` : '';
    const which = `${word}${epochs.length === 1 ? '' : 's'} ${this.spans(epochs)}`;
    return `no node wins ${which}: ${list(names)} stood for election${times}`;
  }

  /**
   * There may be thousands of ballots, with gaps, so a span without a winner is shown as a range.
   */
  private spans(epochs: readonly number[]): string {
    if (epochs.length <= 3) return ranges(epochs);
    const won = [...this.won];
    const spans: [number, number][] = [];
    for (const epoch of epochs) {
      const last = spans.at(-1);
      if (last !== undefined && !won.some((one) => one > last[1] && one < epoch)) last[1] = epoch;
      else spans.push([epoch, epoch]);
    }
    return spans.map(([from, to]) => (from === to ? `${from}` : `${from}–${to}`)).join(', ');
  }

  private recordCandidacy(node: number, name: string, { role, epoch }: Observation): void {
    if (role !== 'candidate' || this.lastCandidacy[node] === epoch) return;
    this.lastCandidacy[node] = epoch;
    this.attempts.push({ node: name, epoch });
  }

  private elected(world: WorldView, node: number, epoch: number, from: number): Change {
    const name = world.nodeIds[node] as string;
    const last = world.nodeIds[from] ?? name;
    const counted = [...new Set([...this.votes, last])];
    const state = world.nodes[node]?.state ?? null;
    const seen = state === null ? null : world.protocol.observe(state);
    const nodes = new Set(seen?.electorates?.flat() ?? world.nodeIds).size;
    const votes =
      this.votes.length === 0 && nodes > 1
        ? ''
        : `, with ${counted.length} of ${nodes} votes (${counted.toSorted(byName).join(' ')})`;
    this.won.add(epoch);
    const failed = this.failed();
    const before = () => {
      const text = failed();
      return text === null ? null : `before that, ${text}`;
    };
    const details: DeferredText[] = [before];
    const stale = this.leads.flatMap((other, i) =>
      other !== null && other < epoch && i !== node
        ? [`${world.nodeIds[i]} (${this.word} ${other})`]
        : [],
    );
    if (stale.length > 0) {
      details.push(
        `${list(stale)} has not noticed yet: there are two leaders, in different ${this.word}s`,
      );
    }
    return {
      type: 'elected',
      text: `${name} becomes leader of ${this.word} ${epoch}${votes}`,
      details,
    };
  }
}

function byName(a: string, b: string): number {
  return a.length - b.length || (a < b ? -1 : 1);
}
