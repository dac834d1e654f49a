/** Reads `{ role, term, commitIndex, log }`, as programs and protocol modules observe it. */
import {
  isObject,
  type LogView,
  type Observation,
  type RaftObservation,
} from '../../sim/engine/index.ts';
import { NO_DATA } from './server.ts';
import type { Electorates } from './steps/voters.ts';

type Fields = Readonly<Record<string, unknown>>;

/** An observation with the extra fields that only Raft's invariants read. */
export type ServerObservation = Observation &
  Pick<RaftObservation, 'cluster' | 'electionTimeoutMs'> & {
    readonly votedFor?: string;
    /** The server says that it has not voted, and does not merely leave the field out. */
    readonly hasNoVote?: true;
    /** The server reports a `quorum` that is not known to be a majority. */
    readonly hasOwnQuorum?: true;
    /** A crash may still take back the snapshot, so it does not show what is committed. */
    readonly hasOpenSnapshot?: true;
  };

const RAFT_EXAMPLE =
  "{ role: 'leader', term: 2, commitIndex: 1, log: [{ term: 1, command: 'x=1' }] }";

const REQUIRED = ['role', 'term', 'commitIndex', 'log'];

/** Whether it has all four fields, so that it is meant as the state of a Raft server. */
export function isRaftState(shown: Fields): boolean {
  return Array.isArray(shown['log']) && REQUIRED.every((field) => field in shown);
}

/** Whether it has enough of them to be an incomplete Raft state. A client may have a `role` too. */
export function resemblesRaftState(shown: Fields): boolean {
  return REQUIRED.filter((field) => field in shown).length >= 2;
}

/** The observation, or a sentence that names each wrong field and gives an example. */
export function readRaftState(shown: Fields): ServerObservation | string {
  const problems = fieldProblems(shown);
  if (problems.length === 0) {
    const seen = observationOf(shown as unknown as RaftObservation);
    if (typeof seen !== 'string') return seen;
    problems.push(seen);
  }
  return `${problems.join('; ')}. Example: ${RAFT_EXAMPLE}`;
}

/** Whether `readRaftState` has made this observation. */
export function isRaftObservation({ log }: Observation): boolean {
  return log !== null && 'isOfRaft' in log;
}

/** What two servers must agree on: an entry's `command`, or else all but its term and index. */
export function commandOf(entry: unknown): unknown {
  if (!isObject(entry)) return null;
  if ('command' in entry) return entry['command'];
  const { term: _term, index: _index, ...rest } = entry;
  return Object.keys(rest).length === 0 ? null : rest;
}

function observationOf(state: RaftObservation): ServerObservation | string {
  const { term, commitIndex, log: entries, snapshot, cluster, electionTimeoutMs } = state;
  const { lastIncludedIndex: base = 0, lastIncludedTerm: baseTerm = 0 } = snapshot ?? {};
  const first = entries[0]?.index ?? base + 1;
  const problem = logProblem(entries, first, base);
  if (problem !== null) return problem;
  const at = (index: number) => (index > base ? entries[index - first] : undefined);
  const log: LogView & { readonly isOfRaft: true } = {
    isOfRaft: true,
    firstIndex: base + 1,
    lastIndex: Math.max(base, first + entries.length - 1),
    termAt: (index) => (index === base ? baseTerm : (at(index)?.term ?? -1)),
    at: 'appliedData' in state && state.appliedData === null ? (index) => termOnly(at(index)) : at,
  };
  const role = state.role.toLowerCase();
  const { votedFor, electorates } = state;
  // A spread of each optional field would take longer than all checks of the observation.
  const seen: Writable<ServerObservation> = {
    role,
    epoch: term,
    leads: role === 'leader',
    leader: null,
    decided: commitIndex,
    applied: state.lastApplied ?? commitIndex,
    log,
  };
  if (cluster !== undefined) seen.cluster = cluster;
  if (electionTimeoutMs !== undefined) seen.electionTimeoutMs = electionTimeoutMs;
  if (isVote(votedFor)) seen.votedFor = String(votedFor);
  if (NO_VOTE.has(votedFor)) seen.hasNoVote = true;
  if (isOtherThanMajority(state)) seen.hasOwnQuorum = true;
  const groups = groupsIn(electorates);
  if (groups !== null) seen.electorates = groups;
  return seen;
}

function termOnly(entry: { readonly term: number } | undefined): object | undefined {
  return entry && { term: entry.term, command: NO_DATA };
}

type Writable<Value> = { -readonly [Field in keyof Value]: Value[Field] };

/**
 * Null unless it is lists of names. Outside of joint consensus the second group may be reported
 * empty. It needs no majority, and is left out. V8 is slow with the methods of a frozen array.
 */
function groupsIn(value: unknown): Electorates | null {
  if (!Array.isArray(value)) return null;
  const groups: string[][] = [];
  for (let i = 0; i < value.length; i++) {
    const group: unknown = value[i];
    if (!Array.isArray(group)) return null;
    for (let k = 0; k < group.length; k++) if (typeof group[k] !== 'string') return null;
    if (group.length > 0) groups.push(group as string[]);
  }
  return groups;
}

function isOtherThanMajority(state: RaftObservation): boolean {
  if (!('quorum' in state) || typeof state.quorum !== 'number') return false;
  const [voters] = state.electorates ?? [];
  return voters === undefined || state.quorum !== Math.floor(voters.length / 2) + 1;
}

const NO_VOTE = new Set<unknown>([null, '', -1]);

/** Any other value means no vote. It is no error, because users' rules may read this field too. */
function isVote(value: unknown): value is string | number {
  return isCount(value) || (typeof value === 'string' && value !== '');
}

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;
const COUNT = 'a whole number, 0 or more';

function fieldProblems(shown: Fields): string[] {
  const { role, term, commitIndex, log, lastApplied, snapshot, cluster } = shown;
  const timeout = shown['electionTimeoutMs'] ?? 1;
  const problems: string[] = [];
  const expect = (field: string, value: unknown, isRight: boolean, wanted: string) => {
    if (!isRight) problems.push(wrong(field, value, wanted));
  };
  expect('role', role, typeof role === 'string', "'follower', 'candidate' or 'leader'");
  expect('term', term, isCount(term), COUNT);
  expect('commitIndex', commitIndex, isCount(commitIndex), `${COUNT} (the first index is 1)`);
  expect('log', log, Array.isArray(log), 'an array of entries');
  expect('lastApplied', lastApplied, isCount(lastApplied ?? 0), COUNT);
  expect('cluster', cluster, typeof (cluster ?? '') === 'string', 'a name');
  expect('electionTimeoutMs', timeout, typeof timeout === 'number' && timeout > 0, 'a number');
  const electorates = shown['electorates'] ?? [];
  const groups = "lists of host names, such as [['raft-1', 'raft-2', 'raft-3']]";
  expect('electorates', electorates, groupsIn(electorates) !== null, groups);
  if (snapshot === undefined || snapshot === null) return problems;
  const { lastIncludedIndex: index, lastIncludedTerm: lastTerm } = Object(snapshot) as Fields;
  expect('snapshot.lastIncludedIndex', index, isCount(index), COUNT);
  expect('snapshot.lastIncludedTerm', lastTerm, isCount(lastTerm), COUNT);
  return problems;
}

/** A log that is off by one would cause false violations. */
function logProblem(entries: readonly unknown[], first: number, base: number): string | null {
  if (!isCount(first) || first > base + 1) {
    const snapshot = 'snapshot: { lastIncludedIndex, lastIncludedTerm }';
    return wrong('log[0].index', first, `${base + 1}, or ${snapshot} for the entries before it`);
  }
  for (let i = 0; i < entries.length; i++) {
    const entry = entries[i];
    if (!isObject(entry)) return wrong(`log[${i}]`, entry, 'an entry with a term');
    const { term } = entry;
    const index = entry['index'] ?? first + i;
    if (index !== first + i) return wrong(`log[${i}].index`, index, `${first + i}`);
    if (first + i <= base) continue;
    if (!isCount(term)) return wrong(`log[${i}].term`, term, 'a whole number, 1 or more');
    if (term === 0 && entry['index'] === undefined) {
      return wrong(`log[${i}].term`, 0, '1 or more: omit a placeholder entry, or give it an index');
    }
  }
  return null;
}

function wrong(field: string, value: unknown, wanted: string): string {
  const found = value === undefined ? 'missing' : JSON.stringify(value)?.slice(0, 40);
  return `${field} is ${found}, expected ${wanted}`;
}
