/** Compares a result with its cell. Each function returns what is wrong, as sentences. */
import { isEffect, type Cell, type Effect } from './cell.ts';
import type { Result, Run } from './play.ts';
import type { Noticed } from './symptoms.ts';

/** The codes that say that a fault has hit nothing, and why. */
const GAPS = ['fault-hit-nothing', 'no-lie-told'];

export interface Expected {
  readonly cell: Cell;
  /** How many of the faults under test a run's summary lists. */
  readonly countIn: (run: Run) => number;
  readonly isAnywhere?: boolean | undefined;
}

export const told = ({ symptom, nodes, atMs }: Noticed): string =>
  `${symptom} at ${nodes.join(' to ')} at ${Math.round(atMs)} ms`;

/** The cell's symptoms appear, only at n2, and no others. A gap has no count. */
export function wrongSymptoms(result: Result | null, expected: Expected): string[] {
  const { cell, countIn, isAnywhere } = expected;
  if (result === null) return cell === 'refused' ? [] : ['it is refused'];
  if (cell === 'refused') return ['it is accepted'];
  const noticed = result.runs.flatMap((run) => run.noticed);
  const required = isEffect(cell) ? cell.shows : [];
  const allowed = new Set([...required, ...cell.may]);
  const stray = noticed.find(({ symptom }) => !allowed.has(symptom));
  const elsewhere = isAnywhere ? undefined : noticed.find(({ nodes }) => !nodes.includes('n2'));
  const absent = required.filter((symptom) => !noticed.some((one) => one.symptom === symptom));
  const codes = result.gaps.map(({ code }) => code).filter((code) => GAPS.includes(code));
  const isCounted = result.runs.some((run) => countIn(run) > 0);
  return [
    stray && `it shows ${told(stray)}`,
    elsewhere && `it strays: ${told(elsewhere)}`,
    absent.length > 0 && `it does not show ${absent.join(', ')}`,
    isEffect(cell) && codes.length > 0 && `it has the gap ${codes.join(', ')}`,
    !isEffect(cell) && codes.length === 0 && 'it has no gap',
    !isEffect(cell) && isCounted && 'it is counted without an effect',
  ].filter((one) => typeof one === 'string');
}

/** The occurrences of the symptom that shows a hit. */
export function hitsIn({ noticed }: Run, cell: Effect, fromMs = -Infinity, toMs = Infinity) {
  return noticed.filter(
    ({ symptom, atMs }) => symptom === cell.shows[0] && atMs >= fromMs && atMs <= toMs,
  );
}
