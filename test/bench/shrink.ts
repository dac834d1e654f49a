/**
 * The length of shrunk runs: short random runs of Raft's mutants compared with the reference
 * figures, and runs of more than 1,000 events on four servers compared with DEMi (Scott et al.,
 * NSDI 2016).
 */
import { raftInvariants } from '../../protocols/raft/invariants/index.ts';
import { raftMutants } from '../../protocols/raft/mutants/index.ts';
import { runPrefix } from '../../sim/engine/index.ts';
import { parseStep, scriptSteps, type ScriptStep } from '../../sim/scenario/index.ts';
import {
  shrink,
  variantOf,
  worldsOf,
  type Shrunk,
  type ShrinkRequest,
} from '../../sim/shrink/steps/index.ts';
import { referenceWeights, findViolation, type WalkOptions } from '../helpers/random-schedule.ts';
import { raftWorld, scriptOptions, type RaftWorld } from '../helpers/worlds/raft.ts';
import { median as medianOfAll } from './bugs/measure.ts';
import { demiBugs } from './demi.ts';

/** One mutant: medians over its runs, and the shortest of all that this bench has seen of it. */
interface Row {
  readonly mutant: string;
  readonly nodes: number;
  readonly runs: number;
  readonly found: number;
  readonly shrunk: number;
  /** The shortest run of the mutant that this bench has seen. */
  readonly shortest: number;
  /**
   * The median ratio of the shrunk length to the shortest run with the same violation and witness.
   */
  readonly ratio: number;
  /** The ratio of the shortest of these runs to the shortest of all. */
  readonly polished: number;
  readonly replays: number;
  readonly milliseconds: number;
}

/** Runs of each row. */
const SHORT_RUNS = 7;
const LONG_RUNS = 5;
const SHORT = 150;

/**
 * The shortest schedule that the reference model of Raft knows, by exhaustive search where it is
 * not marked. Events there are as here, except that our leaders begin with a no-op.
 */
const knownShortest: Readonly<Record<string, { readonly nodes: number; readonly length: number }>> =
  {
    'leader-appends-at-commit': { nodes: 3, length: 5 },
    'dup-vote-count': { nodes: 4, length: 8 },
    'quorum-third': { nodes: 4, length: 6 },
    'quorum-half': { nodes: 2, length: 2 },
    'match-regress': { nodes: 3, length: 10 },
    'stale-vote-reply': { nodes: 3, length: 7 },
    'vote-skip-log-check': { nodes: 3, length: 10 },
    'commit-index-regress': { nodes: 3, length: 10 },
    'vote-cleared-same-term': { nodes: 3, length: 8 },
    'commit-mode-not-median': { nodes: 3, length: 11 },
    'vote-not-persisted': { nodes: 3, length: 7 },
    'term-not-persisted': { nodes: 3, length: 7 },
    'truncate-on-stale-ae': { nodes: 3, length: 12 },
    'no-prev-check': { nodes: 3, length: 13 },
    'leader-truncates-own-log': { nodes: 3, length: 13 },
    'append-without-conflict-check': { nodes: 3, length: 13 },
    'prev-index-only': { nodes: 3, length: 15 },
    'match-from-last-index': { nodes: 3, length: 14 },
    'commit-beyond-last-new': { nodes: 3, length: 13 },
    'vote-longest-log-wins': { nodes: 3, length: 15 },
    'next-le-match': { nodes: 3, length: 16 },
  };

export function shrinkBench(shortRuns = SHORT_RUNS, longRuns = LONG_RUNS): object {
  const short = Object.entries(knownShortest).map(([mutant, { nodes, length }]) => ({
    ...measure(mutant, nodes, requests(mutant, nodes, shortRuns, { maxEvents: SHORT }), []),
    knownShortest: length,
  }));
  const demi = demiBugs.map((demiBug) => {
    const { bug, mutant, nodes, election, isSlow, starts, script = [], demi: theirs } = demiBug;
    const later = { deliver: 10, client: 2, election, timer: 0.5, crash: 0 };
    const weights = isSlow === true ? { ...later, election: 0 } : later;
    const walkOptions = { atLeast: 1001, maxEvents: 3000, weights, later, seeds: 1 };
    const long = starts.slice(0, longRuns).flatMap((from) => {
      return requests(mutant, nodes, 1, { ...walkOptions, from });
    });
    // Short runs of the same cluster show how short the result could be.
    const rivals = rivalsOf(mutant, nodes, 3 * shortRuns, script);
    const row = measure(mutant, nodes, long, rivals);
    return { bug, ...row, demi: { ...theirs, ratio: round(theirs.shrunk / theirs.optimal) } };
  });
  return {
    short,
    demi,
    medianRatio: {
      short: median(short.map(({ ratio }) => ratio)),
      demi: median(demi.map(({ ratio }) => ratio)),
      demiPolished: median(demi.map(({ polished }) => polished)),
      theirs: median(demi.map(({ demi: theirs }) => theirs.ratio)),
    },
  };
}

/** A run's length and its kind of violation. Only runs of the same kind are compared. */
interface Length {
  readonly kind: string;
  readonly length: number;
}

function measure(
  mutant: string,
  nodes: number,
  runs: readonly ShrinkRequest[],
  rivals: readonly Length[],
): Row {
  const shrunk = runs.map((request) => {
    const before = performance.now();
    const result = shrink(request);
    if (result?.isMinimal !== true) throw new Error(`${mutant}: a run was not shrunk to the end`);
    return { ...result, ...lengthOf(result), milliseconds: performance.now() - before };
  });
  const known = [...rivals, ...shrunk];
  const best = (kind: string) => Math.min(...lengths(known.filter((one) => one.kind === kind)));
  return {
    mutant,
    nodes,
    runs: runs.length,
    found: median(shrunk.map(({ before }) => before)),
    shrunk: median(lengths(shrunk)),
    shortest: Math.min(...lengths(known)),
    ratio: round(median(shrunk.map(({ kind, length }) => length / best(kind)))),
    polished: round(Math.min(...lengths(shrunk)) / Math.min(...lengths(known))),
    replays: median(shrunk.map(({ replays }) => replays)),
    milliseconds: Math.round(median(shrunk.map(({ milliseconds }) => milliseconds))),
  };
}

function lengthOf({ steps, violation }: Pick<Shrunk, 'steps' | 'violation'>): Length {
  const { invariant, witness } = violation;
  return { kind: `${invariant} ${JSON.stringify(witness)}`, length: steps.length };
}

function lengths(of: readonly Length[]): number[] {
  return of.map(({ length }) => length);
}

/** Other runs to compare with: shrunk short runs, and the scripted run. */
function rivalsOf(
  mutant: string,
  nodes: number,
  count: number,
  script: readonly string[],
): Length[] {
  const short = requests(mutant, nodes, count, { maxEvents: SHORT });
  const found = short.flatMap((request) => shrink(request) ?? []).map(lengthOf);
  if (script.length === 0) return found;
  const world = raftWorld({ mutants: [mutant], nodes, diskSyncUs: 0 });
  const names = { nodes, clients: 0, regions: [] };
  const steps = script.map((text) => parseStep(text, names));
  runPrefix(world, scriptSteps(steps as ScriptStep[], Infinity));
  const { violation } = world;
  if (violation === null) throw new Error(`${mutant}: the script violates nothing`);
  return [...found, { ...lengthOf({ steps: [], violation }), length: world.counters.events }];
}

/** Violating walks of a mutant; the same ones every time. */
function requests(
  id: string,
  nodes: number,
  count: number,
  walkOptions: WalkOptions,
): ShrinkRequest[] {
  const mutant = raftMutants.find((one) => one.id === id);
  const needs = mutant?.needs ?? [];
  const wanted: RaftWorld = {
    nodes,
    clients: nodes > 3 ? 4 : 2,
    mutants: [id],
    options: scriptOptions(mutant?.script?.options),
    diskSyncUs: 0,
    careful: false,
    // Liveness cannot be checked in an untimed run.
    invariants: raftInvariants.filter((invariant) => invariant.id !== 'raft/liveness'),
    network: needs.includes('duplicate')
      ? { duplicatePpm: walkOptions.maxEvents === SHORT ? 300_000 : 100_000 }
      : {},
  };
  const { config } = raftWorld(wanted);
  const weights = needs.includes('crash') ? referenceWeights : { ...referenceWeights, crash: 0 };
  const found: ShrinkRequest[] = [];
  let from = walkOptions.from ?? 1;
  while (found.length < count) {
    const walk = findViolation(() => raftWorld(wanted), {
      weights,
      seeds: 4000,
      ...walkOptions,
      from,
      invariants: mutant?.violates ?? [],
    });
    if (walk === null) break;
    from = walk.seed + 1;
    found.push({
      makeWorld: worldsOf(config, true),
      variant: variantOf(config),
      steps: walk.steps,
      violation: walk.violation,
    });
  }
  return found;
}

/** A bug without a failing run has no figure, and NaN would break the order. */
function median(values: readonly number[]): number {
  return medianOfAll(values.filter((value) => !Number.isNaN(value)));
}

function round(value: number): number {
  return Math.round(value * 100) / 100;
}
