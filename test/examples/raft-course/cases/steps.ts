// Given: what the other servers and the clients can do in a case.
import { observe } from 'schism/observe';
import type { AppendEntriesReply, Command, Entry, RequestVote, Snapshot } from '../types.ts';
import { b, c, clear, clients, d, forbid, handlers, need, next, sleep, tell } from './peers.ts';

/** The network takes 1 ms, so a reply that has not come by then will not come. */
const REPLY_MS = 20;
/** More than the longest election timeout. */
const ELECTION_MS = 400;

/** The index and the term of an entry. */
type Place = readonly [index: number, term: number];

/** Entries of one term from `first` to `last`. Each adds 1, so the counter equals the index. */
export function entries(term: number, first: number, last = first): Entry[] {
  observe({ onlyAdds: true });
  return Array.from({ length: last - first + 1 }, (_, i) => ({
    term,
    command: { type: 'add', client: clients[2], sequence: first + i },
  }));
}

/** Whether the server grants its vote to this candidate. */
export async function asksVote(peer: string, term: number, last: Place = [0, 0]): Promise<boolean> {
  clear(peer);
  tell(peer, { type: 'RequestVote', term, lastLogIndex: last[0], lastLogTerm: last[1] });
  return (await next(peer, 'RequestVoteReply', REPLY_MS))?.voteGranted === true;
}

export function votes(peer: string, term: number, voteGranted = true): void {
  tell(peer, { type: 'RequestVoteReply', term, voteGranted });
}

/** The index that the server acknowledges; null if it refuses or says nothing. */
async function acknowledged(peer: string): Promise<number | null> {
  const reply = await next(peer, 'AppendEntriesReply', REPLY_MS);
  return reply?.success === true ? reply.index : null;
}

export function appends(
  peer: string,
  term: number,
  [prevLogIndex, prevLogTerm]: Place,
  added: readonly Entry[] = [],
  leaderCommit = 0,
): Promise<number | null> {
  clear(peer);
  const type = 'AppendEntries';
  tell(peer, { type, term, prevLogIndex, prevLogTerm, entries: added, leaderCommit });
  return acknowledged(peer);
}

/** Sends the snapshot of a log that `entries` has made. */
export function installs(peer: string, term: number, [index, ofTerm]: Place) {
  observe({ onlyAdds: true });
  const sessions = { [clients[2]]: { sequence: index, answer: index } };
  const machine = { counter: index, sessions };
  const snapshot: Snapshot = { lastIncludedIndex: index, lastIncludedTerm: ofTerm, machine };
  clear(peer);
  tell(peer, { type: 'InstallSnapshot', term, snapshot });
  return acknowledged(peer);
}

/** Makes `b` the leader of term 1, and the server a follower with this many of its entries. */
export async function startsWith(count: number, committed = 0): Promise<void> {
  const index = await appends(b, 1, [0, 0], entries(1, 1, count), committed);
  need(index === count, `acknowledge index ${count}, although the entries fit its empty log`);
}

/** Stays silent until the server starts its next election. */
export async function candidacy(): Promise<RequestVote> {
  clear(c);
  return need(await next(c, 'RequestVote', ELECTION_MS), 'ask for votes when it had no leader');
}

/** Requires the last entry of the server's log, which it names when it asks for votes. */
export async function endsWith([index, term]: Place, because: string): Promise<void> {
  const { lastLogIndex, lastLogTerm } = await candidacy();
  const found = `says that its log ends with index ${lastLogIndex} of term ${lastLogTerm}`;
  const isRight = lastLogIndex === index && lastLogTerm === term;
  forbid(!isRight, `${found}, not with index ${index} of term ${term}: ${because}`);
}

/** Whether the server acts as a leader: within one heartbeat it sends AppendEntries. */
export async function leads(): Promise<boolean> {
  clear(d);
  return (await next(d, 'AppendEntries', 60 + REPLY_MS)) !== null;
}

/** Elects the server with the votes of `c` and `d`, and returns its term. */
export async function elect(): Promise<number> {
  const { term } = await candidacy();
  observe({ onlyAdds: false });
  votes(c, term);
  votes(d, term);
  need(await leads(), `send AppendEntries, with three of five votes in term ${term}`);
  return term;
}

interface Following {
  /** How many entries of the leader's log the peer has already. */
  readonly has?: number;
  /** Entries after this index never reach it. */
  readonly most?: number;
  /** Carries its replies. By default each arrives, once. */
  readonly carry?: (reply: AppendEntriesReply) => void;
}

/** The peer follows the server until `leave`. Returns the entries that it gets, by index. */
export function follow(peer: string, how: Following = {}): Map<number, Entry> {
  const { most = Infinity, carry = (reply: AppendEntriesReply) => tell(peer, reply) } = how;
  const log = new Map<number, Entry>();
  let last = how.has ?? 0;
  handlers.set(peer, (message) => {
    if (message.type !== 'AppendEntries' && message.type !== 'InstallSnapshot') return;
    const reply = { type: 'AppendEntriesReply', term: message.term } as const;
    let index: number;
    if (message.type === 'InstallSnapshot') index = message.snapshot.lastIncludedIndex;
    else {
      const { prevLogIndex: before, entries: added } = message;
      if (before > last) return carry({ ...reply, success: false, index: last + 1 });
      if (before === most && added.length > 0) return;
      index = Math.min(most, before + added.length);
      added.slice(0, index - before).forEach((entry, i) => log.set(before + 1 + i, entry));
    }
    last = Math.max(last, index);
    carry({ ...reply, success: true, index });
  });
  return log;
}

export function leave(...peers: string[]): void {
  for (const peer of peers) handlers.delete(peer);
}

/** The counter with which the server answers a command; null if it does not answer in time. */
export async function answerTo(command: Command, withinMs: number): Promise<number | null> {
  const deadline = performance.now() + withinMs;
  for (let left = withinMs; left > 0; left = deadline - performance.now()) {
    const answer = await next(command.client, 'Answer', left);
    if (answer?.sequence === command.sequence) return answer.counter;
  }
  return null;
}

export function sends(type: Command['type'], sequence: number, client: string = clients[0]) {
  const command = { type, client, sequence };
  clear(client);
  tell(client, command);
  return command;
}

/** Sends a command to a leader that a majority follows, and retries it as a client does. */
export async function performs(...args: Parameters<typeof sends>): Promise<number> {
  const answer = (await answerTo(sends(...args), 200)) ?? (await answerTo(sends(...args), 200));
  return need(answer, `answer a client's ${args[0]}, although a majority follows it`);
}

/** Waits until the server is back from the crash that the scenario has at this time. */
export const crashAt = (ms: 100 | 1000) => sleep(ms + 30 - performance.now());
