/** A quick shrink for a search, and not for a report. It keeps the world of its run. */
import { shrink, type MakeWorld } from './steps/index.ts';
import type { Step } from '../trace/index.ts';
import { shrinkRequestOf } from './request.ts';
import type { Failure } from '../play/index.ts';
import { shrinkUnitsPerUnit } from './allowance.ts';

/** Roughly the steps that the violation needs, or null. `work` is in the units of a search. */
export function roughlyNeededSteps(failure: Failure, work: number): readonly Step[] | null {
  const request = shrinkRequestOf(failure);
  const original = JSON.stringify(request.variant);
  const makeWorld: MakeWorld = (variant, observer) =>
    JSON.stringify(variant) === original ? request.makeWorld(variant, observer) : null;
  const budget = work * shrinkUnitsPerUnit(failure);
  return shrink({ ...request, makeWorld, budget, isBrief: true })?.steps ?? null;
}
