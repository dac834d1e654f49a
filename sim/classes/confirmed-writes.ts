/**
 * A write that a Raft confirms too early shows in a history only if the entry is then lost, and a
 * client reads it. The logs show it at the moment of the answer.
 */
import { commandOf, isSameData, readRaftState } from '../../invariants/index.ts';
import type { ServerObservation } from '../../invariants/index.ts';
import type { Finding, Invariant, LogView, Monitor, NodeView } from '../engine/index.ts';
import type { Request, WorldView } from '../engine/index.ts';
import { exactText } from '../engine/index.ts';
import { stepsTo } from './inputs.ts';
import type { ClassState } from './protocol.ts';
import type { Step } from './step.ts';

export const confirmedWriteCommitted: Invariant = {
  id: 'raft/confirmed-write-committed',
  title: 'when a server confirms a write, the entry that it appended for it is committed',
  source: 'Raft (extended), Figure 2 (rules for leaders), §8',
  isIndependentOfTime: true,
  correctOnly: true,
  create: () => new ConfirmedWrites(),
};

/** The entry that `submit` has appended for a request, and that is not known to be committed. */
interface Appended {
  readonly request: Request;
  readonly index: number;
  readonly term: number;
  readonly command: unknown;
  readonly event: number;
  /** A server has committed another entry at its index. */
  readonly isReplaced: boolean;
}

/** Bounds the work for a class that answers few requests. */
const MOST_OPEN = 32;

class ConfirmedWrites implements Monitor {
  /** A write was confirmed after an entry had been appended. */
  judged = false;
  /** Replaced, never changed. */
  private open: readonly Appended[] = [];
  private hasAppended = false;
  /** By node, the last step that was looked at. */
  private known: (Step | null | undefined)[] = [];
  /** By node, an observation that leaves these entries as they are. Forks may share it. */
  private readonly compared: { seen: ServerObservation; open: readonly Appended[] }[] = [];

  afterEvent(world: WorldView, index: number): Finding | null {
    const node = world.nodes[index] as NodeView;
    const inputs = (node.state as ClassState | null)?.$inputs;
    const seen = inputs?.observation;
    if (!inputs || !seen) return null;
    const known = this.known[index];
    const steps = stepsTo(inputs.last, (step) => step === known);
    this.known[index] = inputs.last;
    for (const step of steps) this.noteAppend(step, world.eventIndex);
    this.follow(index, seen);
    for (const { confirmed } of steps) {
      const finding = confirmed && this.check(confirmed, world, node, seen);
      if (finding) return finding;
    }
    return null;
  }

  /** Updates the open entries after an observation of the node. Most leave them as they are. */
  private follow(node: number, seen: ServerObservation): void {
    const { open, compared } = this;
    if (open.length === 0) return;
    if (compared[node]?.seen === seen && compared[node].open === open) return;
    if (open.every((one) => after(one, seen) === one)) compared[node] = { seen, open };
    else this.open = open.map((one) => after(one, seen)).filter((one) => one !== null);
  }

  private check(
    confirmed: readonly Request[],
    world: WorldView,
    node: NodeView,
    seen: ServerObservation,
  ): Finding | null {
    for (const request of confirmed) {
      this.judged ||= this.hasAppended;
      const entry = this.open.find((one) => one.request === request);
      if (entry === undefined || (!entry.isReplaced && isOnMajority(world, entry, seen))) continue;
      return findingOf(node.id, entry, seen, world.eventIndex);
    }
    return null;
  }

  fork(): Monitor {
    return Object.assign(new ConfirmedWrites(), this, { known: this.known.slice() });
  }

  /** If a step appends several entries or none, it is unknown which one holds the write. */
  private noteAppend({ input, seen, before }: Step, event: number): void {
    if (input.kind !== 'request' || !seen || !before?.seen || seen === before.seen) return;
    const [old, now] = [readRaftState(before.seen), readRaftState(seen)];
    if (typeof old === 'string' || typeof now === 'string' || !old.log || !now.log) return;
    const { lastIndex: index } = now.log;
    if (!now.leads || index !== old.log.lastIndex + 1) return;
    const command = commandOf(now.log.at?.(index));
    const { request } = input;
    const entry = { request, index, term: now.epoch, command, event, isReplaced: false };
    this.open = [...this.open, entry].slice(-MOST_OPEN);
    this.hasAppended = true;
  }
}

/** The entry after a server's observation. It is no longer open if its write may be committed. */
function after(entry: Appended, { log, decided }: ServerObservation): Appended | null {
  if (log === null) return entry;
  // A server that has lost its lead may pass the command on to the next leader.
  if (hasCommandElsewhere(log, entry)) return null;
  if (decided < entry.index || log.lastIndex < entry.index || entry.isReplaced) return entry;
  const base = log.firstIndex - 1;
  const isOther =
    entry.index < base ? log.termAt(base) < entry.term : log.termAt(entry.index) !== entry.term;
  // Unless the entry shows the write, another entry may hold it in a form that cannot be read.
  const isLost = isOther && showsWrite(entry.command, entry.request);
  return isLost ? { ...entry, isReplaced: true } : null;
}

/** Whether a command of the log has the key and the value of the request among its words. */
function showsWrite(command: unknown, request: Request): boolean {
  const { key = '', value = '' } = request.command as { key?: unknown; value?: unknown };
  const words = wordsIn(command);
  return wordsIn([key, value]).every((word) => words.includes(word));
}

function wordsIn(value: unknown): string[] {
  return exactText(value).match(/[a-z\d]+/gi) ?? [];
}

function hasCommandElsewhere(log: LogView, { request, index, term, command }: Appended): boolean {
  if (command === null) return false;
  for (let other = log.firstIndex; other <= log.lastIndex; other++) {
    if (other === index && log.termAt(other) === term) continue;
    const held = commandOf(log.at?.(other));
    // A later leader may wrap the same write differently.
    if (isSameData(held, command) || (log.termAt(other) > term && showsWrite(held, request))) {
      return true;
    }
  }
  return false;
}

/** A leader may raise `commitIndex` after its answer. A node that is down may hold the entry. */
function isOnMajority(
  { nodes, nodeIds }: WorldView,
  { index, term }: Appended,
  { electorates = [nodeIds], epoch }: ServerObservation,
): boolean {
  const mayHold = (id: string): boolean => {
    const log = (nodes[nodeIds.indexOf(id)]?.state as ClassState | null)?.$inputs.observation?.log;
    return !log || log.termAt(index) === term;
  };
  return epoch === term && electorates.every((all) => 2 * all.filter(mayHold).length > all.length);
}

function findingOf(node: string, entry: Appended, seen: ServerObservation, event: number): Finding {
  const { request, index, term, isReplaced } = entry;
  const fate = isReplaced ? 'another entry has replaced' : 'is not committed';
  const state = isReplaced
    ? `index ${index} is committed with another term than ${term}`
    : `${node} has committed up to index ${seen.decided}`;
  const write = `the ${request.command.type} of ${request.client}`;
  return {
    key: isReplaced ? 'entry replaced' : 'entry not committed',
    message: `${node} confirms ${write} at index ${index}, which ${fate}`,
    facts: [
      {
        text: `${node} appends index ${index} (term ${term}) for ${write}`,
        node,
        event: entry.event,
      },
      { text: state, node, event },
    ],
  };
}
