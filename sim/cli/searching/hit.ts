/** What a search has found: shrunk, and kept as scenario and trace. */
import { basename } from 'node:path';
import {
  catchOf,
  caughtFaultFree,
  caughtInTime,
  keep,
  knobsIn,
  shrinkRequestOf,
} from '../../property/index.ts';
import type { Catch, Kept } from '../../property/index.ts';
import { mayViolate, type Subject } from '../../run/index.ts';
import type { Found } from '../../search/index.ts';
import type { Shrunk } from '../../shrink/index.ts';
import { writeKept, type KeptPaths, type Place } from '../../pipeline/index.ts';
import type { LiveLine, Session } from '../terminal/index.ts';
import { retold } from '../../report/index.ts';
import type { Tale } from '../../story/index.ts';
import type { SearchPlan } from './plan.ts';
import { shrinkCatch } from './shrinking.ts';

export interface Hit {
  readonly found: Found;
  /** The scenario expects this invariant to be violated. */
  readonly isExpected: boolean;
  /** Null when its steps alone do not lead to the violation. */
  readonly shrunk: Shrunk | null;
  /** It needs the end of all faults as well, and time. */
  readonly endsFaultFree: boolean;
  /** The lengths of all violations that were shrunk. */
  readonly lengths: readonly number[];
  /** Null when no scenario alone leads to the violation. */
  readonly kept: Kept | null;
  readonly tale: Tale | null;
  /** What it needs that the scenario leaves open: `max_entries: 1`. */
  readonly knobs: readonly string[];
  readonly paths: KeptPaths | null;
}

/** One of the violations that were found. */
export interface Attempt {
  readonly found: Found;
  readonly caught: Catch;
  readonly shrunk: Shrunk | null;
}

/** `onStart` is given what ends a long shrink early. */
export function shrinkFound(
  plan: SearchPlan,
  found: Found,
  line: LiveLine,
  onStart: (interrupt: () => void) => void,
): Promise<Attempt> {
  const { subject, jobs } = plan;
  return attemptAt(subject, found, (caught) => shrinkCatch(caught, { jobs, line, onStart }));
}

/** Shrinks it by its events alone, else with the end of all faults, else in time. */
export async function attemptAt(
  subject: Subject,
  found: Found,
  shrink: (caught: Catch) => Promise<Shrunk | null> | Shrunk | null,
): Promise<Attempt> {
  const caught = catchOf(subject, found);
  for (const attempt of [caught, caughtFaultFree(caught), caughtInTime(caught)]) {
    if (attempt === null) continue;
    const shrunk = await shrink(attempt);
    if (shrunk !== null) return { found, caught: attempt, shrunk };
  }
  return { found, caught, shrunk: null };
}

/** The events that are left, or all when nothing could be left out. */
export function lengthOf({ shrunk, caught }: Attempt): number {
  return (shrunk ?? caught).steps.length;
}

/** Where the files of a search go. */
export function placeOf(
  { file, seed }: Pick<SearchPlan, 'file' | 'seed'>,
  out: string | undefined,
): Place {
  const name = file === '-' ? 'stdin' : basename(file).replace(/\.ya?ml$/i, '');
  return { name: `${name}-${seed}`, out };
}

/** Null when no scenario alone leads to the violation. */
export function keptOf({ caught, shrunk }: Omit<Attempt, 'found'>): Kept | null {
  const { subject, seed, steps, violation, faultFree } = caught;
  const { variant } = shrinkRequestOf(caught);
  // Who interrupts a shrink may get steps that need what was left out in time.
  return (
    (shrunk && keep(subject, { ...shrunk, faultFree: faultFree?.faults }, seed)) ??
    keep(subject, { steps, violation, variant, faultFree: faultFree?.faults }, seed)
  );
}

/** Writes scenario and trace of the best attempt. */
export function keepHit(
  plan: Pick<SearchPlan, 'subject' | 'file' | 'seed'>,
  { found, caught, shrunk }: Attempt,
  lengths: readonly number[],
  where: { readonly out: string | undefined; readonly session: Session },
): Hit {
  const { subject, violation, faultFree } = caught;
  const kept = keptOf({ caught, shrunk });
  const tale = kept && retold(kept.bytes, subject.catalogue);
  const paths =
    kept && writeKept({ ...kept, ...(tale && { tale }) }, placeOf(plan, where.out), where.session);
  const { expectation } = plan.subject.prepare(plan.seed);
  const isExpected = mayViolate(expectation, violation.invariant);
  const endsFaultFree = faultFree !== undefined;
  const knobs = kept === null ? [] : knobsIn(subject, kept.text);
  return { found, isExpected, shrunk, endsFaultFree, lengths, kept, tale, knobs, paths };
}
