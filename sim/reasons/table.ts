/** The row of every code. The manual lists them. */
import { blindRows } from './codes/blind.ts';
import { checkRows } from './codes/checks.ts';
import { earlierRows } from './codes/earlier.ts';
import { exhaustiveRows } from './codes/exhaustive.ts';
import { faultRows } from './codes/faults.ts';
import { hitRows } from './codes/hits.ts';
import { lockRows } from './codes/locks.ts';
import { maelstromRows } from './codes/maelstrom.ts';
import { programRows } from './codes/programs.ts';
import { progressRows } from './codes/progress.ts';
import { raftRows } from './codes/raft.ts';
import { ruleRows } from './codes/rules.ts';
import { searchRows } from './codes/searches.ts';
import { serviceRows } from './codes/services.ts';
import { settingRows } from './codes/settings.ts';
import { stopRows } from './codes/stops.ts';
import { tryRows } from './codes/try.ts';
import { historyRows } from './codes/histories.ts';
import { workloadRows } from './codes/workloads.ts';
import type { Row } from './row.ts';

export const ROWS = {
  ...blindRows,
  ...checkRows,
  ...earlierRows,
  ...exhaustiveRows,
  ...faultRows,
  ...hitRows,
  ...lockRows,
  ...maelstromRows,
  ...programRows,
  ...progressRows,
  ...raftRows,
  ...ruleRows,
  ...searchRows,
  ...serviceRows,
  ...settingRows,
  ...stopRows,
  ...tryRows,
  ...workloadRows,
  ...historyRows,
};

export type Code = keyof typeof ROWS;

/** The codes whose rows have this shape. */
export type CodeWith<Shape> = {
  [One in Code]: (typeof ROWS)[One] extends Shape ? One : never;
}[Code];

export const CODES = (Object.keys(ROWS) as Code[]).toSorted((a, b) => (a < b ? -1 : 1));

export function isCode(text: string): text is Code {
  return Object.hasOwn(ROWS, text);
}

/** A journal keeps its reasons with their messages, also after their code is gone. */
const RETIRED: Row = { message: [], grade: 'note' };

export function rowOf(code: Code): Row {
  return isCode(code) ? ROWS[code] : RETIRED;
}
