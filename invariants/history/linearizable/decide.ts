/**
 * Decides linearizability: chooses the algorithm for each partition, and schedules the searches.
 */
import type { History } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import type { Model } from '../model.ts';
import { type Budget, exhaustedBy } from '../result.ts';
import { type Timeline, timelineOf } from '../timeline.ts';
import { readsApart } from './apart.ts';
import { beamSearch } from './beam.ts';
import { type Conflict, foreseenOf, judge } from './judge.ts';
import { layOut, partitionsOf } from './partition.ts';
import { Search } from './search.ts';

/** A verdict, with the starting point for a counterexample. */
export interface Decision {
  readonly verdict: 'valid' | 'invalid' | 'unknown';
  readonly algorithm: string;
  readonly configurations: number;
  /** Why there is no verdict. Present exactly when it is unknown. */
  readonly exhausted?: string;
  /** The failing partition, as indices into the history. */
  readonly partition?: readonly number[];
  /** When it was decided without a search: the operations in conflict. */
  readonly conflict?: Conflict;
  /** If split reads decided it: the split history, and the origin of each operation. */
  readonly parts?: {
    readonly history: History;
    readonly decision: Decision;
    readonly origins: readonly number[];
  };
  /** From the search: the time of the last return that could not be passed. */
  readonly deepest?: number;
}

interface Open {
  readonly members: readonly number[];
  readonly search: Search;
  /** Null if the model has no `distanceTo`. */
  readonly beam: Generator<number, boolean> | null;
}

/** Decides without building a counterexample. */
export function decide(history: History, model: Model, budget: Budget): Decision {
  const timeline = timelineOf(history);
  const open: Open[] = [];
  let algorithm = model.access === undefined ? 'search' : 'zones';
  for (const members of partitionsOf(history, model, timeline)) {
    const judged = judge(history, model, timeline, members);
    if (judged === null) {
      const apart = decideApart(history, model, { timeline, members }, budget);
      if (apart !== null) return apart;
      algorithm = 'search';
      const search = new Search(layOut(history, model, timeline, members));
      const isGuided = model.distanceTo !== undefined;
      const beam = isGuided ? beamSearch(foreseenOf(history, timeline, members), model) : null;
      open.push({ members, search, beam });
      continue;
    }
    if (open.length === 0) ({ algorithm } = judged);
    const { verdict, conflict } = judged;
    if (conflict === undefined) continue;
    return {
      verdict,
      algorithm: judged.algorithm,
      configurations: 0,
      partition: members,
      conflict,
    };
  }
  return { algorithm, ...searchAll(history, timeline, open, budget) };
}

/** A read of all keys makes the history one partition. Splitting it often decides it anyway. */
function decideApart(
  history: History,
  model: Model,
  { timeline, members }: { timeline: Timeline; members: readonly number[] },
  budget: Budget,
): Decision | null {
  if (model.splitReads === undefined) return null;
  const apart = readsApart(foreseenOf(history, timeline, members), model);
  if (apart === null) return null;
  const tight = decide(apart.tight, model, budget);
  if (tight.verdict === 'valid') return tight;
  const decision = decide(apart.loose, model, budget);
  const { verdict, configurations } = decision;
  if (verdict !== 'invalid') return null;
  const origins = apart.origins.map((origin) => item(members, origin));
  const parts = { history: apart.loose, decision, origins };
  return { verdict, algorithm: 'search', configurations, partition: members, parts };
}

/** How many configurations each partition may explore in the first round. */
const firstRound = 256;

/** Partitions take turns with doubling budgets: a hard one does not hide another's easy verdict. */
function searchAll(
  history: History,
  { return: returns }: Timeline,
  partitions: readonly Open[],
  budget: Budget,
): Omit<Decision, 'algorithm'> {
  let waiting = partitions;
  let explored = partitions.reduce((sum, { search }) => sum + search.configurations, 0);
  let isTooLarge = false;
  for (let round = firstRound; waiting.length > 0; round *= 2) {
    const left: Open[] = [];
    for (const partition of waiting) {
      const { members, search } = partition;
      const before = search.configurations;
      const end = Math.min(round, before + budget.configurations - explored);
      const progress = search.run(end, budget.mayContinue);
      explored += search.configurations - before;
      if (progress === 'invalid') {
        const deepest = timeOf(history, returns, members, search.deepest);
        return { verdict: progress, configurations: explored, partition: members, deepest };
      }
      if (progress === 'valid') continue;
      const rest = { ...budget, configurations: budget.configurations - explored };
      const { isFound, tried } = runBeam(partition, rest);
      explored += tried;
      if (isFound) continue;
      if (search.isTooLarge) isTooLarge = true;
      else left.push(partition);
    }
    if (left.length > 0 && (explored >= budget.configurations || !budget.mayContinue())) {
      const exhausted = exhaustedBy(budget, explored);
      return { verdict: 'unknown', configurations: explored, exhausted };
    }
    waiting = left;
  }
  if (!isTooLarge) return { verdict: 'valid', configurations: explored };
  const exhausted = `the search ran out of memory after ${explored} configurations`;
  return { verdict: 'unknown', configurations: explored, exhausted };
}

/** After this many configurations, a search that makes little progress gets a beam search. */
const beamFrom = 4096;

/** Runs the beam while it makes progress. When it is stuck, it alternates with the search. */
function runBeam({ search, beam }: Open, budget: Budget): { isFound: boolean; tried: number } {
  const isSlow = search.configurations >= Math.max(beamFrom, 4 * search.deepest);
  let tried = 0;
  if (beam === null || !isSlow) return { isFound: false, tried };
  while (tried < budget.configurations && (tried % 256 !== 0 || budget.mayContinue())) {
    const next = beam.next();
    if (next.done === true) return { isFound: next.value, tried };
    tried += 1;
    if (next.value > 3 * search.configurations) break;
  }
  return { isFound: false, tried };
}

/** Converts the position of a return to its time. */
function timeOf(
  history: History,
  returns: Int32Array,
  members: readonly number[],
  position: number,
): number {
  const index = members.find((member) => returns[member] === position);
  return index === undefined ? Infinity : (history[index]?.completedAt ?? Infinity);
}
