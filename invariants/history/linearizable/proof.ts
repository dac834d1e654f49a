/** Turns the operations that prove a wrong answer into a small history that shows it. */
import type { History, Operation } from '../../../sim/history/index.ts';
import { item } from '../arrays.ts';
import { evidenceOf } from '../evidence.ts';
import { asInfo, needsEachReply } from '../minimize.ts';
import type { Model } from '../model.ts';
import type { Counterexample, Verdict } from '../result.ts';
import { weakenFor } from '../weaken.ts';
import { decide } from './decide.ts';
import { endOf } from './first-wrong.ts';

/** Larger conflicts are neither completed nor tested for minimality. */
const mostAsked = 20;
/** How many updates are tried alone, and how many in pairs. */
const mostAlone = 64;
const mostPaired = 12;
/** These checks are tiny, so they also run when the time is over. */
const budget = { configurations: 10_000, mayContinue: (): boolean => true };

/** Operations by their index in the prefix. */
type Core = ReadonlyMap<number, Operation>;

/**
 * Adds the updates that the suspects build on. Without the write of its value, a stale read would
 * look invented. `related` are tried first, and are listed in any case. Indices are into `prefix`.
 */
export function proofOf(
  prefix: History,
  model: Model,
  suspects: readonly number[],
  related: readonly number[] = [],
): Omit<Counterexample, 'because' | 'history'> | null {
  let core: Core = new Map(suspects.map((index) => [index, item(prefix, index)]));
  if (verdictOf(core, model) !== 'invalid') return null;
  const weaken = weakenFor(model);
  const updates = [...related, ...[...prefix.keys()].toReversed()].filter((index) => {
    const operation = item(prefix, index);
    return operation.outcome !== 'fail' && !core.has(index) && weaken(operation)[0] !== null;
  });
  const evidence = evidenceOf(model);
  const seen = new Set([...core.values()].flatMap((one) => evidence(one).saw));
  const leftBy = (index: number): readonly string[] => evidence(item(prefix, index)).left;
  const writers = updates.filter((index) => leftBy(index).some((what) => seen.has(what)));
  const sources = (seen.size === 0 ? updates : writers).slice(0, mostAlone);
  for (const weakened of suspects.length > mostAsked ? [] : lesserConflicts(core)) {
    if (verdictOf(core, model, weakened) === 'valid') continue;
    for (const larger of extended(core, prefix, sources, updates)) {
      if (verdictOf(larger, model, weakened) !== 'valid') continue;
      if (verdictOf(larger, model) !== 'invalid') continue;
      core = larger;
      break;
    }
  }
  const written = new Set([...core.keys()].flatMap(leftBy));
  const unlisted = [...seen]
    .filter((what) => !written.has(what))
    .flatMap((what) => writers.find((index) => leftBy(index).includes(what)) ?? []);
  const positions = [...new Set([...core.keys(), ...related, ...unlisted])].sort((a, b) => a - b);
  const found = {
    positions,
    conflict: positions.filter((index) => core.get(index)?.outcome === 'ok'),
    core: positions.flatMap((index) => core.get(index) ?? []),
  };
  return { ...found, minimal: isMinimal(found, model) };
}

/** What to weaken so that the rest should be valid: all after some reply, or any one operation. */
function lesserConflicts(core: Core): number[][] {
  const inOrder = [...core].sort(([, a], [, b]) => endOf(a) - endOf(b)).map(([index]) => index);
  const endings = inOrder.map((_, place) => inOrder.slice(place)).slice(1);
  return [...endings, ...inOrder.map((index) => [index])];
}

/** With one more operation, and then with two, since a swap needs a source of its own. */
function* extended(
  core: Core,
  prefix: History,
  sources: readonly number[],
  updates: readonly number[],
): Generator<Core> {
  const adding = (some: Core, index: number): Core[] => {
    const versions = some.has(index) ? [] : [asInfo(item(prefix, index)), item(prefix, index)];
    return versions.map((version) => new Map(some).set(index, version));
  };
  for (const source of sources) yield* adding(core, source);
  for (const larger of sources.slice(0, mostPaired).flatMap((source) => adding(core, source))) {
    for (const update of updates.slice(0, mostPaired)) yield* adding(larger, update);
  }
}

function verdictOf(core: Core, model: Model, weakened: readonly number[] = []): Verdict {
  const weaken = weakenFor(model);
  const left = [...core].flatMap(
    ([at, one]) => (weakened.includes(at) ? weaken(one)[0] : one) ?? [],
  );
  return decide(left, model, budget).verdict;
}

/** Takes back the claim `minimal` if it holds for the core, but not for the listed operations. */
export function asListed<Found extends Omit<Counterexample, 'because'>>(
  found: Found,
  model: Model,
): Found {
  const isValid = (less: History): boolean => decide(less, model, budget).verdict === 'valid';
  return { ...found, minimal: found.minimal && needsEachReply(found, weakenFor(model), isValid) };
}

/** Whether all of the conflict is needed. A rule may name more, to give a simpler reason. */
export function isMinimal(
  { core, conflict }: Pick<Counterexample, 'core' | 'conflict'>,
  model: Model,
): boolean {
  if (conflict.length > mostAsked) return false;
  const weaken = weakenFor(model);
  return core.every((operation, place) =>
    weaken(operation).every((weaker) => {
      const less = core.flatMap((other, index) => (index === place ? (weaker ?? []) : [other]));
      return decide(less, model, budget).verdict === 'valid';
    }),
  );
}
