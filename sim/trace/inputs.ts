/**
 * The inputs of a recorded run that are no events: time that passed between two events, and the end
 * of a search's faults. Every reader of a trace gives them to its world through this file.
 */
import { parseDocument, isSeq, isScalar } from 'yaml';
import { endSearchFaults, UnderSearch, type World } from '../engine/index.ts';
import type { TraceEvent, TraceHeader } from './format.ts';

/** What happens to a world just before one of its events. */
export interface StepInputs {
  /** Time passes until this moment, in microseconds. */
  readonly notBefore?: number;
  /** From this event on, no search or timeline adds faults. */
  readonly endsFaults?: true;
}

/** Makes a new world ready for the events of a trace. Call it before its first event. */
export function beginLike({ asPlayed }: TraceHeader, world: World): World {
  if (asPlayed === true) world.director = new UnderSearch(world.director);
  return world;
}

/** `header` matters only for traces up to version 0.11.0. */
export function inputsOf({ at, late, endsFaults }: TraceEvent, header?: TraceHeader): StepInputs {
  const isLate = late === true || (header !== undefined && mayAllBeLate(header));
  return { ...(isLate && { notBefore: at }), ...(endsFaults && { endsFaults }) };
}

export function giveInputs(world: World, { notBefore = 0, endsFaults }: StepInputs): void {
  if (notBefore > world.now) world.now = notBefore;
  if (endsFaults === true) endSearchFaults(world);
}

/** Whether the trace has steps that its scenario lacks, so that only its events give its run. */
export function isAsPlayed(header: TraceHeader, hasSchedule: boolean): boolean {
  if (header.asPlayed === true) return true;
  // The header does not say so in a trace up to version 0.11.0.
  return header.order === 'untimed' && !hasSchedule;
}

const holding = new WeakMap<TraceHeader, boolean>();

/** An older trace marks no event as late, so any may be if its schedule holds one back. */
function mayAllBeLate(header: TraceHeader): boolean {
  if (header.marksLate === true) return false;
  const holds = holding.get(header) ?? hasHoldStep(header.scenario.text);
  holding.set(header, holds);
  return holds;
}

function hasHoldStep(scenario: string): boolean {
  if (!scenario.includes('hold')) return false;
  const schedule: unknown = parseDocument(scenario).get('schedule');
  if (!isSeq(schedule)) return false;
  return schedule.items.some((step) => isScalar(step) && /^\s*hold\s/.test(String(step.value)));
}
