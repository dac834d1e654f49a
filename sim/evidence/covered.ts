/** What the runs covered, as data and as text. It tells the user how much a pass means. */
import { countsOf, namesIn, type Tally } from '../engine/index.ts';
import { number, type Style } from '../support/io/index.ts';
import { formatDuration } from '../support/values/index.ts';
import { activityIn, functionsText } from './class-activity.ts';
import { excusedIn, excusedText, type Excused } from './excused.ts';
import { guardsIn, guardsText } from './guards.ts';
import { handlersIn, handlersText } from './handlers.ts';
import { faultsIn, hitsIn } from './injected.ts';
import { checksIn, runsByCheck, singleDecisionRuns, untestedIn } from './outcomes.ts';
import type { CheckCounts } from './outcomes.ts';
import { neverJudgedIn } from './vacuous.ts';

/** What the runs of a search have exercised, which says how much a pass means. */
export interface Covered {
  readonly runs: number;
  /** The virtual time of all runs together. */
  readonly virtualMs: number;
  /** How many faults were injected, by kind. */
  readonly faults: Readonly<Record<string, number>>;
  /** How many of those have hit something, by kind. */
  readonly hits: Readonly<Record<string, number>>;
  /** Operations of clients by outcome: `ok`, `failed`, `unknown`. */
  readonly operations: Readonly<Record<string, number>>;
  /** No run of a protocol or class had clients, so no reply was checked; otherwise absent. */
  readonly withoutClients?: true;
  /** The `fetch` calls of `client` by HTTP status or `no answer`; absent without any. */
  readonly requests?: Readonly<Record<string, number>>;
  /** The highest `decided` of a correct node at a run's end; absent if 0, and for programs. */
  readonly highestDecided?: number;
  /** In how many runs a node of a class decided something; absent if it shows no decisions. */
  readonly decidedRuns?: number;
  /** In how many of them it did so after a change of leader; absent if no node ever led. */
  readonly decidedAfterLeaderChangeRuns?: number;
  /** How many lies reached a correct node of a class; absent if none did. */
  readonly deliveredLies?: number;
  /** How many of them made it send, write, set a timer or show another state at once. */
  readonly effectiveLies?: number;
  /** In how many of them a node verified a new signature; absent if the class does not sign. */
  readonly verifiedLies?: number;
  /** The class uses a key of its own, so no lie came from another run; otherwise absent. */
  readonly withoutBorrowedLies?: true;
  /** Nodes show decisions, but no votes for `consensus/voting`; otherwise absent. */
  readonly withoutVotes?: true;
  /** How many named functions the files of a class have; absent for other subjects. */
  readonly functions?: number;
  /** Those of them that no run called. */
  readonly unreachedFunctions?: readonly {
    readonly name: string;
    readonly file: string;
    readonly line: number;
  }[];
  /** How many conditions under which an `if` of a class rejects were reached; absent if none. */
  readonly guards?: number;
  /** Those of them that never rejected anything, with the likeliest checks of a proof first. */
  readonly untakenGuards?: readonly {
    readonly condition: string;
    readonly file: string;
    readonly line: number;
  }[];
  /** What became of each check, by its id. */
  readonly checks?: Readonly<Record<string, CheckCounts>>;
  /** How many runs `max_events` has ended; absent if none. */
  readonly cutRuns?: number;
  /** The ids of the invariants that had nothing to check in any run; absent without any. */
  readonly untested?: readonly string[];
  /** By check of progress: the runs of a search that gave it no answer; absent without any. */
  readonly leftOpen?: Readonly<Record<string, number>>;
  /** In how many runs a named check of progress excused a class that stopped at one decision. */
  readonly singleDecisionRuns?: number;
  /** The errors that failed no run; absent without any. */
  readonly excused?: Excused;
  /** The user's `catch` blocks, rejection handlers and error listeners; absent without any. */
  readonly handlers?: number;
  /** Those of them that no run reached. A `file` is relative to the project of the programs. */
  readonly unreachedHandlers?: readonly { readonly file: string; readonly line: number }[];
  /** In how many runs Raft's five invariants read what servers reported; absent if in none. */
  readonly raftRuns?: number;
  /** Whether the last tenth of the runs still reached new states; null: Schism cannot tell. */
  readonly newStates: boolean | null;
  /** The engines and versions that `postgres()` used. Absent without that stand-in. */
  readonly engines?: readonly string[];
  /** How often real servers exited by themselves, by program and cause; absent if none did. */
  readonly serverExits?: Readonly<Record<string, number>>;
}

export function coveredBy(tally: Readonly<Tally>, newStates: boolean | null = null): Covered {
  const engines = namesIn(tally, 'engine');
  const requests = countsOf(tally, 'status');
  const serverExits = countsOf(tally, 'server-exit');
  const leftOpen = tally.searched === undefined ? {} : runsByCheck(tally, 'open');
  const singleDecisions = singleDecisionRuns(tally);
  const excused = excusedIn(tally);
  const untested = [...untestedIn(tally), ...neverJudgedIn(tally)];
  const positions = namesIn(tally, 'decided-up-to').map(Number);
  const highestDecided = positions.reduce((highest, one) => Math.max(highest, one), 0);
  return {
    runs: tally['runs'] ?? 0,
    virtualMs: Math.round((tally['us'] ?? 0) / 1000),
    faults: faultsIn(tally),
    hits: hitsIn(tally),
    operations: countsOf(tally, 'operation'),
    ...(Object.keys(requests).length > 0 && { requests }),
    ...(tally.runs && tally['without-clients'] === tally.runs ? { withoutClients: true } : {}),
    ...(highestDecided > 0 && { highestDecided }),
    ...(excused !== null && { excused }),
    checks: checksIn(tally),
    ...(tally.cut !== undefined && { cutRuns: tally.cut }),
    ...(untested.length > 0 && { untested }),
    ...(Object.keys(leftOpen).length > 0 && { leftOpen }),
    ...(singleDecisions > 0 && { singleDecisionRuns: singleDecisions }),
    ...liesIn(tally),
    ...activityIn(tally),
    ...guardsIn(tally),
    ...handlersIn(tally),
    ...(tally['raft-checked'] !== undefined && { raftRuns: tally['raft-checked'] }),
    newStates,
    ...(engines.length > 0 && { engines }),
    ...(Object.keys(serverExits).length > 0 && { serverExits }),
  };
}

/** `9,400 requests: 409 × 62 %, 201 × 31 %, no answer × 7 %` */
export function requestsText(requests: Readonly<Record<string, number>>): string {
  const counts = Object.entries(requests).toSorted(([, m], [, n]) => n - m);
  const all = counts.reduce((sum, [, n]) => sum + n, 0);
  const shares = counts.map(([status, n]) => {
    const percent = Math.round((100 * n) / all);
    return `${status} × ${percent === 100 && n < all ? '>99' : percent || '<1'} %`;
  });
  return `${number(all)} ${all === 1 ? 'request' : 'requests'}: ${shares.join(', ')}`;
}

export const NO_REPLY_CHECKED = 'no workload.clients, so no reply was checked';
const NO_VOTE_CHECKED =
  'no vote was checked: in a Paxos or PBFT, observe `promised` and `accepted`, ' +
  'to catch a lost promise or an unsafe vote before nodes disagree';

/** Three lines of a terminal. */
const LONGEST_SUMMARY = 240;
/** A summary that is too long names only the most frequent kinds of faults. */
const MOST_KINDS = 3;

/**
 * The row `Covered`: `200 runs, 68m of virtual time; faults: 473 crashes, 35 partitions`. With
 * `more`, which names what shows the rest, it is a summary. That keeps the limits of a pass first.
 */
export function coveredText(covered: Covered, more?: string): string {
  const { amount, work, limits, details } = partsOf(covered);
  const whole = [amount, faultsText(covered.hits), ...work, ...limits, ...details].join('; ');
  if (more === undefined || whole.length <= LONGEST_SUMMARY) return whole;
  const faults = faultsText(covered.hits, MOST_KINDS);
  const kept = new Set<string>();
  const summary = (): string => {
    const parts = [faults, ...work, ...limits, ...details].filter((part) => kept.has(part));
    const left = limits.filter((part) => !kept.has(part)).length;
    const rest =
      left === 0 ? 'more' : `${left} more ${left === 1 ? 'limit' : 'limits'} of this pass`;
    return [amount, ...parts, `${more} shows ${rest}`].join('; ');
  };
  for (const part of [...limits, faults, ...work]) {
    kept.add(part);
    if (summary().length > LONGEST_SUMMARY) kept.delete(part);
  }
  return summary();
}

interface Parts {
  readonly amount: string;
  /** What the runs have done. */
  readonly work: readonly string[];
  /** What a reader must know to trust the pass. */
  readonly limits: readonly string[];
  readonly details: readonly string[];
}

function partsOf(covered: Covered): Parts {
  const { runs, operations, requests, highestDecided, raftRuns, engines, newStates } = covered;
  // Every test of programs has these checks, most of them for faults that it may not allow.
  const untested = (covered.untested ?? []).filter((id) => !id.startsWith('programs/'));
  const played = `${number(runs)} ${runs === 1 ? 'run' : 'runs'}`;
  const stated = (...parts: readonly unknown[]): string[] => parts.filter(Boolean).map(String);
  return {
    amount: `${played}, ${virtualTimeText(covered.virtualMs)} of virtual time`,
    work: stated(
      liesText(covered),
      requests === undefined ? operationsText(operations) : requestsText(requests),
      decisionsText(covered, played),
      // The story of a single run has its own account of what is decided.
      highestDecided !== undefined &&
        runs !== 1 &&
        `decided up to position ${number(highestDecided)}`,
      raftRuns !== undefined &&
        `Raft's five invariants were on in ${number(raftRuns)} of ${played}`,
      engines?.join(', '),
    ),
    limits: stated(
      covered.withoutClients && NO_REPLY_CHECKED,
      covered.cutRuns !== undefined && `${number(covered.cutRuns)} of ${played} reached max_events`,
      covered.excused && excusedText(covered.excused),
      ...Object.entries(covered.leftOpen ?? {}).map(
        ([id, open]) => `${id} stayed open in ${number(open)} of ${played}`,
      ),
      covered.singleDecisionRuns !== undefined &&
        `${number(covered.singleDecisionRuns)} of ${played} stopped at one decision, ` +
          'which is right only for single-decree consensus',
      untested.length > 0 && `untested: ${untested.join(', ')}`,
      covered.withoutVotes && NO_VOTE_CHECKED,
    ),
    details: stated(
      guardsText(covered),
      functionsText(covered),
      handlersText(covered),
      newStates === true && 'the last runs still found new states',
    ),
  };
}

/** The same for a command, whose `-v` shows all. */
export function coveredRow(
  covered: Covered,
  { isVerbose }: Pick<Style, 'isVerbose'>,
): [string, string] {
  return ['Covered', coveredText(covered, isVerbose === true ? undefined : '-v')];
}

function liesIn(tally: Readonly<Tally>): Partial<Covered> {
  const deliveredLies = tally['lie-delivered'];
  if (deliveredLies === undefined) return {};
  const verified = 'class-signs' in tally && { verifiedLies: tally['lie-verified'] ?? 0 };
  const hasKey = 'attack-without-borrowing' in tally && { withoutBorrowedLies: true as const };
  return { deliveredLies, effectiveLies: tally['lie-changed'] ?? 0, ...verified, ...hasKey };
}

function liesText(covered: Covered): string {
  const { deliveredLies, effectiveLies = 0, verifiedLies, withoutBorrowedLies } = covered;
  if (deliveredLies === undefined) return '';
  const parts = [
    `${number(effectiveLies)} of ${number(deliveredLies)} delivered lies changed a correct node`,
    verifiedLies !== undefined && `${number(verifiedLies)} had a verified signature`,
    withoutBorrowedLies && 'none was borrowed from another run, because the class uses a key',
  ];
  return parts.filter(Boolean).join(', ');
}

function decisionsText(covered: Covered, played: string): string {
  const { decidedRuns, decidedAfterLeaderChangeRuns: afterChange } = covered;
  if (decidedRuns === undefined) return '';
  const text = `${number(decidedRuns)} of ${played} decided something`;
  if (afterChange === undefined || decidedRuns === 0) return text;
  return `${text}, ${number(afterChange)} after a change of leader`;
}

const TENTH_MS = 100;
const SECOND_MS = 1000;
const MINUTE_MS = 60_000;
/** The time is rounded down to a unit of which it has at least this many. */
const LEAST_UNITS = 10;

function virtualTimeText(virtualMs: number): string {
  const units = [MINUTE_MS, SECOND_MS, TENTH_MS];
  const unit = units.find((one) => virtualMs >= LEAST_UNITS * one) ?? 1;
  return formatDuration(1000 * (virtualMs - (virtualMs % unit)));
}

/** The kinds of faults whose names can be counted as they are. */
const NOUNS = /^(crash|kill|stop|upgrade|wipe|pause|stall|lie|bridge)$|partition$|break$|step$/;
const NOUNS_OF_VERBS = new Map([
  ['lose', 'lost message'],
  ['repeat', 'repeated message'],
]);

function faultsText(faults: Covered['faults'], most = Infinity): string {
  const counts = Object.entries(faults).map(([kind, n]) => {
    const noun = NOUNS.test(kind) ? kind : (NOUNS_OF_VERBS.get(kind) ?? `${kind} fault`);
    const plural = noun === 'crash' ? 'crashes' : `${noun}s`;
    return `${number(n)} ${n === 1 ? noun : plural}`;
  });
  const others = counts.splice(most).length;
  if (others > 0) counts.push(`${others} more ${others === 1 ? 'kind' : 'kinds'}`);
  return counts.length === 0 ? 'no faults' : `faults: ${counts.join(', ')}`;
}

function operationsText(operations: Covered['operations']): string {
  const all = Object.values(operations).reduce((sum, n) => sum + n, 0);
  return all === 0 ? '' : `${number(operations['ok'] ?? 0)} of ${number(all)} operations confirmed`;
}

/** A row for each cause. A result has these rows even if it has failed. */
export function exitRows({ serverExits = {} }: Covered): (readonly [string, string])[] {
  return Object.entries(serverExits).map(([cause, n], i) => [
    i === 0 ? 'Exits' : '',
    `${number(n)} × ${cause.replaceAll(/\p{Cc}/gu, ' ')}`,
  ]);
}
