/** Runs the test of docs/your-class.md on one class, with a chosen set of bugs. */
import { join, relative, resolve } from 'node:path';
import { mock } from 'node:test';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import type * as Property from 'schism/property';

export type Library = 'raft' | 'paxos' | 'pbft';

export interface Guide {
  readonly api: typeof Property;
  readonly scenarios: readonly Property.SubjectInput[];
  readonly options: Parameters<typeof Property.schedules>[1];
  readonly seed: number;
  readonly numRuns: number;
}

export interface Failure {
  readonly scenario: Property.SubjectInput;
  /** The position of the failing value in its property. */
  readonly value: number;
  readonly invariant: string;
}

export interface Outcome {
  readonly failure?: Failure;
  readonly printed: string;
}

const EVERY_MEMBER = 'liveness/every-member-decides';
const AFTER_LIES = 'liveness/decides-after-lies';
const SIZES = [3, 5];
const VOTING = 'consensus/voting';

/** `checkout` is another built checkout, on which the test then runs. */
export async function guideOf(library: Library, seed: number, checkout?: string): Promise<Guide> {
  return {
    api: await (checkout === undefined
      ? import('schism/property')
      : import(pathToFileURL(resolve(checkout, 'dist/sim/api/property.mjs')).href)),
    scenarios: recipeOf(library).map(withOutages),
    options: { strict: true },
    seed,
    numRuns: 200,
  };
}

export function recipeOf(library: Library): Property.SubjectInput[] {
  if (library === 'raft') return inSizes(library, [EVERY_MEMBER]);
  if (library === 'paxos') return inSizes(library, [VOTING, EVERY_MEMBER]);
  return [false, true].map((byzantine) => ({
    protocol: glue(library),
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine },
    invariants: [VOTING, byzantine ? AFTER_LIES : 'liveness/cluster-decides'],
  }));
}

function withOutages(scenario: Property.SubjectInput): Property.SubjectInput {
  const hasLies = scenario.network_assumptions?.byzantine === true;
  return hasLies ? scenario : { ...scenario, total_outages: true };
}

function inSizes(name: string, invariants: string[]): Property.SubjectInput[] {
  return SIZES.map((nodes) => ({ protocol: glue(name), cluster_config: { nodes }, invariants }));
}

/** Stops at the first violation. */
export function runTest(guide: Guide, bugs: readonly string[]): Outcome {
  const { api, seed, numRuns } = guide;
  let printed = '';
  const stderr = mock.method(process.stderr, 'write', (text: unknown) => {
    printed += String(text);
    return true;
  });
  try {
    for (const scenario of guide.scenarios) {
      let value = -1;
      let invariant: string | undefined;
      const property = fc.property(runsOf(guide, scenario, bugs), (run) => {
        value++;
        if (run.holds()) return true;
        invariant = run.violation?.invariant;
        return false;
      });
      try {
        const plugins = [api.plugin({ out: 'out/whole-class' })];
        fc.assert(property, { seed, numRuns, endOnFailure: true, plugins });
      } catch (error) {
        printed += `${String(error)}\n`;
        if (invariant !== undefined) return { failure: { scenario, value, invariant }, printed };
        if (!(error instanceof Error && 'verdict' in error)) throw error;
      }
    }
    return { printed };
  } finally {
    stderr.mock.restore();
  }
}

/** Whether the failing value violates the same invariant with these bugs. */
export function failsAgain(guide: Guide, failure: Failure, bugs: readonly string[]): boolean {
  return violates(guide, runsOf(guide, failure.scenario, bugs), failure);
}

/**
 * Of several suspects, blames the first that violates the invariant alone, in any value. A value
 * also needs bugs that only shift its schedule, for example by leaving out a write.
 */
export function culprit(
  guide: Guide,
  failure: Failure,
  suspects: readonly string[],
): string | undefined {
  const alone = suspects.map((bug) => ({ bug, runs: runsOf(guide, failure.scenario, [bug]) }));
  for (let value = 0; value < guide.numRuns; value++) {
    for (const { bug, runs } of alone) {
      if (alone.length === 1 || violates(guide, runs, { ...failure, value })) return bug;
    }
  }
  return undefined;
}

function violates({ seed }: Guide, runs: Property.ScheduleArbitrary, failure: Failure): boolean {
  return fc
    .sample(runs, { seed, path: String(failure.value), numRuns: 1 })
    .some((run) => !run.holds() && run.violation?.invariant === failure.invariant);
}

function runsOf(
  { api, options }: Guide,
  scenario: Property.SubjectInput,
  bugs: readonly string[],
): Property.ScheduleArbitrary {
  const chosen = bugs.length > 0 && { options: { bugs: [...bugs] } };
  return api.schedules(api.subject({ ...scenario, ...chosen }), options);
}

function glue(name: string): string {
  return `./${relative('.', join(import.meta.dirname, 'glue', `${name}.ts`))}`;
}
