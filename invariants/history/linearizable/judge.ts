/** Verdicts without a search: registers by zones, other models by their own rule. */
import type { History } from '../../../sim/history/index.ts';
import { at, item } from '../arrays.ts';
import type { Contradiction, Foreseen, Model } from '../model.ts';
import { type Timeline, never } from '../timeline.ts';
import { checkZones } from './zones.ts';

/** Operations in conflict, as indices into the history. */
export interface Conflict {
  readonly operations: readonly number[];
  /** Further operations that the reason mentions. Only a model's own rule gives a reason. */
  readonly context: readonly number[];
  readonly because: NonNullable<Contradiction['because']> | null;
}

interface Judged {
  readonly verdict: 'valid' | 'invalid';
  readonly algorithm: string;
  readonly conflict?: Conflict;
}

/** The verdict on one partition, or null when it takes a search. */
export function judge(
  history: History,
  model: Model,
  timeline: Timeline,
  members: readonly number[],
): Judged | null {
  if (model.judge !== undefined) return byRule(history, model, timeline, members);
  const zones = model.access === undefined ? null : checkZones(history, model, members);
  if (zones === null) return null;
  if (zones.verdict === 'valid') return { verdict: 'valid', algorithm: 'zones' };
  const conflict = { operations: zones.conflict, context: [], because: null };
  return { verdict: 'invalid', algorithm: 'zones', conflict };
}

function byRule(
  history: History,
  model: Model,
  timeline: Timeline,
  members: readonly number[],
): Judged | null {
  const found = model.judge?.(foreseenOf(history, timeline, members)) ?? null;
  if (found === null) return null;
  const algorithm = 'intervals';
  if (found === 'valid') return { verdict: 'valid', algorithm };
  const inHistory = (operation: number): number => item(members, operation);
  const conflict = {
    operations: found.conflict.map(inHistory),
    context: (found.context ?? []).map(inHistory),
    because: found.because ?? null,
  };
  return { verdict: 'invalid', algorithm, conflict };
}

export function foreseenOf(
  history: History,
  timeline: Timeline,
  members: readonly number[],
): readonly Foreseen[] {
  return members.map((index): Foreseen => {
    const { input, output } = item(history, index);
    const end = at(timeline.return, index);
    const isCompleted = end !== never;
    return {
      input,
      output: isCompleted ? output : undefined,
      call: at(timeline.call, index),
      return: isCompleted ? end : Infinity,
    };
  });
}
