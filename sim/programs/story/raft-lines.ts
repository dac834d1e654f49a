/** Story lines for programs that implement Raft: terms, leaders and logs instead of raw JSON. */
import type { LogView, Observation, Violation } from '../../engine/index.ts';
import type { StoryLine } from '../../trace/index.ts';
import { repeatsText } from './fold.ts';
import type { Line, Timeline } from './timeline.ts';

/** The fields of `observe` that these lines replace. */
export const RAFT_FIELDS = ['role', 'term', 'commitIndex', 'lastApplied', 'log', 'snapshot'];

interface Change {
  readonly verb:
    | 'starts'
    | 'leads'
    | 'follows'
    | 'stands'
    | 'drops'
    | 'appends'
    | 'commits'
    | 'compacts';
  readonly text: string;
  /** The first and last index of the entries that it is about. */
  readonly entries?: readonly [number, number];
}

/** How much a change, and the input behind it, helps to explain a violation. */
const SCORE = { ofTheEntry: 175, turn: 145, other: 80 } as const;
const TURNS: readonly Change['verb'][] = ['leads', 'drops', 'starts'];

export class RaftLines {
  private readonly timeline: Timeline;
  /** By node: its last observation, also while it is down. */
  private readonly seen: (Observation | undefined)[] = [];
  /** Nodes whose new process has observed nothing yet. */
  private readonly starting = new Set<number>();
  private readonly changes: (Change & { readonly event: number })[] = [];

  constructor(timeline: Timeline) {
    this.timeline = timeline;
  }

  /** Returns all that an event has changed. */
  see(node: number, now: Observation, isStart: boolean): Change[] {
    const { timeline } = this;
    const { log, epoch } = now;
    // A server may report nothing until its first election.
    const isFirstChange = !isStart && this.seen[node] === undefined && log?.lastIndex === 0;
    const before = isFirstChange ? { ...now, epoch: 0, leads: false } : this.seen[node];
    if (isStart) this.starting.add(node);
    if (log === null || (now === before && !isStart)) return [];
    this.seen[node] = now;
    const isNew = (this.starting.delete(node) && !isFirstChange) || !before?.log;
    if (before === undefined && epoch === 0 && log.lastIndex === 0) return [];
    const begins = before === undefined && !isStart ? 'first reports itself' : 'starts';
    const changes: Change[] = isNew
      ? [{ verb: 'starts', text: `${begins} in term ${epoch} with ${logText(log)}` }]
      : [
          ...roleChange(before, now, log),
          ...logChanges(before.log, log, now),
          ...commit(before, now),
        ];
    this.changes.push(...changes.map((change) => ({ ...change, event: timeline.event })));
    return changes;
  }

  /** The events that changed a server, each with a score for this violation. */
  roots({ facts }: Violation): [event: number, score: number][] {
    const index = Number(facts.find((fact) => 'index' in fact)?.index);
    return this.changes.map(({ event, verb, entries: [from, to] = [0, -1] }) => {
      if (from <= index && index <= to) return [event, SCORE.ofTheEntry];
      return [event, TURNS.includes(verb) ? SCORE.turn : SCORE.other];
    });
  }
}

/** A server's step joins the line of the message that it handles. `groups`: those of the lines. */
export function joinSteps(lines: readonly StoryLine[], groups: readonly Line[][]): StoryLine[] {
  const handles = (step: Line, message: Line | undefined): boolean =>
    step.syncs !== undefined && message?.arrived?.event === step.event && !message.prefersSending;
  const joined: StoryLine[] = [];
  for (const [i, line] of lines.entries()) {
    const steps = groups[i] as Line[];
    const messages = groups[i - 1] ?? [];
    const input = handles(steps[0] as Line, messages[0]) ? joined.pop() : undefined;
    if (input === undefined) {
      joined.push(line);
      continue;
    }
    const repeats = repeatsText(messages);
    const head = repeats === repeatsText(steps) ? input.text.replace(repeats, '') : input.text;
    const events = [...(input.events ?? []), ...(line.events ?? [])].sort((a, b) => a - b);
    // After the receiver's step, the sender's place would seem to be that of the step.
    const { place: _, ...message } = input;
    joined.push({ ...line, ...message, text: `${head}: ${line.text}`, events });
  }
  return joined;
}

function roleChange(before: Observation, now: Observation, log: LogView): Change[] {
  const { epoch, leads, role } = now;
  if (leads && !(before.leads && before.epoch === epoch)) {
    // The entry that it appends shows where its log ends.
    const appends = log.lastIndex > (before.log?.lastIndex ?? 0);
    const text = `becomes leader of term ${epoch}${appends ? '' : ` with ${logText(log)}`}`;
    return [{ verb: 'leads', text }];
  }
  if (before.leads && !leads) return [{ verb: 'follows', text: `steps down in term ${epoch}` }];
  if (role === 'candidate' && epoch !== before.epoch) {
    return [{ verb: 'stands', text: `becomes candidate in term ${epoch}` }];
  }
  return [];
}

function logChanges(old: LogView, log: LogView, { leads, epoch }: Observation): Change[] {
  const changes: Change[] = [];
  if (log.firstIndex > old.firstIndex) {
    const last = log.firstIndex - 1;
    const text = `has a snapshot up to entry ${last} (term ${log.termAt(last)})`;
    changes.push({ verb: 'compacts', text, entries: [old.firstIndex, last] });
  }
  let next = Math.max(old.firstIndex, log.firstIndex);
  const lastShared = Math.min(old.lastIndex, log.lastIndex);
  while (next <= lastShared && old.termAt(next) === log.termAt(next)) next++;
  for (const [verb, one] of [
    ['drops', old],
    ['appends', log],
  ] as const) {
    if (next > one.lastIndex) continue;
    const isOwn = [next, one.lastIndex].every((index) => one.termAt(index) === epoch);
    // A leader's new entries have its term, so only another one is worth saying.
    const terms = verb === 'appends' && leads && isOwn ? '' : ` (${termsText(one, next)})`;
    changes.push({
      verb,
      text: `${verb} ${entriesText(next, one.lastIndex)}${terms}`,
      entries: [next, one.lastIndex],
    });
  }
  return changes;
}

function commit({ decided: before }: Observation, { decided }: Observation): Change[] {
  const text = `commits ${entriesText(before + 1, decided)}`;
  return decided > before ? [{ verb: 'commits', text, entries: [before + 1, decided] }] : [];
}

function logText(log: LogView): string {
  const { lastIndex } = log;
  if (lastIndex === 0) return 'an empty log';
  return `a log up to entry ${lastIndex} (term ${log.termAt(lastIndex)})`;
}

function entriesText(first: number, last: number): string {
  return first === last ? `entry ${first}` : `entries ${first}–${last}`;
}

/** `terms 1 to 2`: from an index to the end of the log. */
function termsText(log: LogView, from: number): string {
  const first = log.termAt(from);
  const last = log.termAt(log.lastIndex);
  return first === last ? `term ${first}` : `terms ${first} to ${last}`;
}
