/** How often the identity of a failure merges two bugs, or splits one. */
import { fileURLToPath } from 'node:url';
import { failureId, legacyKindOf, type Violation } from '../../sim/engine/index.ts';
import { openPrograms } from '../../sim/frontends/simulate/index.ts';
import type { Subject } from '../../sim/load/run/index.ts';
import { search } from '../../sim/pipeline/index.ts';
import { errors, subjectWith } from '../helpers/mutant-trial.ts';
import { testOf } from './bugs/pair.ts';
import { pairs } from './bugs/pairs.ts';

const MOST_FAILING_RUNS = 8;
const MUTANT_BUDGET = { runs: 256, work: 20_000 };
const PROGRAM_BUDGET = { runs: 24, work: 20_000 };

interface Bug {
  readonly name: string;
  /** Only the bugs of one system can be taken for each other. */
  readonly system: string;
  readonly violations: readonly Violation[];
}

type Identity = (violation: Violation) => string;

async function violationsOf(
  subject: Subject,
  seed: string,
  budget: typeof MUTANT_BUDGET,
): Promise<Violation[]> {
  const violations: Violation[] = [];
  const isWanted = (_run: number, violation: Violation | null): boolean =>
    violation !== null && violations.push(violation) >= MOST_FAILING_RUNS;
  await search({ subject, seed }, { ...budget, isWanted });
  return violations;
}

async function* mutantBugs(seed: string): AsyncGenerator<Bug> {
  for (const mutant of errors) {
    const violations = await violationsOf(subjectWith(mutant), seed, MUTANT_BUDGET);
    yield { name: mutant.id, system: mutant.protocol, violations };
  }
}

/** They count as one system, since they share the built-in checks. */
async function* programBugs(seed: string): AsyncGenerator<Bug> {
  const caller = fileURLToPath(new URL('bugs/pair.ts', import.meta.url));
  for (const pair of pairs) {
    const subject = await openPrograms(testOf(pair, 'buggy'), caller);
    const violations = await violationsOf(subject, seed, PROGRAM_BUDGET);
    yield { name: pair.name, system: 'programs', violations };
  }
}

function idsOf({ violations }: Bug, identity: Identity): string[] {
  return [...new Set(violations.map(identity))];
}

function errorsOf(bugs: readonly Bug[], identity: Identity): object {
  // The entries of `known` for one other bug would accept every failing run of this one.
  const isMerged = (bug: Bug): boolean =>
    bugs
      .filter((other) => other !== bug && other.system === bug.system)
      .some((other) => idsOf(bug, identity).every((id) => idsOf(other, identity).includes(id)));
  const isSplit = (bug: Bug): boolean =>
    idsOf(bug, identity).length > idsOf(bug, ({ invariant }) => invariant).length;
  return {
    merged: bugs.filter(isMerged).length,
    splitWithinAnInvariant: bugs.filter(isSplit).length,
    identities: bugs.flatMap((bug) => idsOf(bug, identity)).length,
  };
}

/** `--only mutants` or `--only programs`; `--print` lists the identities of each bug. */
export async function identityBench(options: {
  readonly only?: string;
  readonly seed?: string;
  readonly print?: boolean;
}): Promise<object> {
  const results: Record<string, object> = {};
  for (const [set, bugsOf] of Object.entries({ mutants: mutantBugs, programs: programBugs })) {
    if (options.only !== undefined && options.only !== set) continue;
    const all: Bug[] = [];
    for await (const bug of bugsOf(options.seed ?? '1')) {
      all.push(bug);
      if (options.print === true) console.error([bug.name, ...idsOf(bug, failureId)].join('\n  '));
    }
    const found = all.filter(({ violations }) => violations.length > 0);
    results[set] = {
      bugs: all.length,
      found: found.length,
      byKey: errorsOf(found, failureId),
      byInvariantAndWitness: errorsOf(found, legacyKindOf),
    };
  }
  return results;
}
