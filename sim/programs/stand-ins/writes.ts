/** Tells the simulator which writes succeed, and which fail because the program has them wrong. */
import { bridge, type Bridge } from '../node/bridge.ts';

/**
 * The SQLSTATEs of bad syntax, a wrong type, and a name that is unknown or ambiguous. A violated
 * constraint, a bad value or a missing privilege may be part of the design.
 */
// prettier-ignore
const WRONG_SQL: ReadonlySet<string> = new Set([
  '3F000', '42601', '42702', '42703', '42704', '42804', '42846', '42883', '42P01', '42P02', '42P08',
  '42P10', '42P18',
]);
const WRONG_COMMAND = /^(?:WRONGTYPE|ERR syntax error|ERR wrong number of arguments)/;

const LONGEST_SQL = 1000;
const COMMENT_OR_VALUE = /(--.*|\/\*[^]*?\*\/)|(?:'[^']*(?:'|$))+|\$?\b\d+\b/g;
/** Migrations may try a change of the schema and ignore its error, so only these count. */
const CHANGES_ROWS = /(?:^|[;()] ?)(?:insert|update|delete|merge) /i;

/** Does nothing on real Node. */
function note(statement: string, error: string | null): void {
  (bridge() as Bridge | undefined)?.noteWrite(statement, error);
}

/** The same text for all uses of a statement, also with lists of other lengths. */
function withoutValues(sql: string): string {
  return sql
    .slice(0, LONGEST_SQL)
    .replaceAll(COMMENT_OR_VALUE, (_, comment?: string) => (comment === undefined ? '?' : ' '))
    .replaceAll(/\s+/g, ' ')
    .replaceAll(/\?(?:, ?\?)+/g, '?')
    .replaceAll(/\(\?\)(?:, ?\(\?\))+/g, '(?)')
    .trim();
}

export function noteSql(sql: string, error?: { code: string; message: string }): void {
  if (error !== undefined && !WRONG_SQL.has(error.code)) return;
  const statement = withoutValues(sql);
  if (CHANGES_ROWS.test(statement)) note(statement, error?.message ?? null);
}

/** For a command of Redis that writes. */
export function noteCommand(name: string, error: string | null): void {
  if (error === null || WRONG_COMMAND.test(error)) note(name.toUpperCase(), error);
}
