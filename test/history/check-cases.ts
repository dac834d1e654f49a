/**
 * Builds histories in other tools' formats from a short notation, and runs `schism check` on them.
 */
import { expect, test } from 'vitest';
import { cli } from '../cli/harness.ts';

/** `PROCESS TYPE FUNCTION VALUE`, a line each, as EDN. */
export function edn(...lines: readonly string[]): string {
  return lines
    .map((line) => {
      const [process = '', type = '', f = '', ...value] = line.split(' ');
      return `{:process ${process}, :type :${type}, :f :${f}, :value ${value.join(' ')}}\n`;
    })
    .join('');
}

/** Each operation begins and ends before the next: `PROCESS FUNCTION GIVEN => ANSWER`. */
export function inTurn(...operations: readonly string[]): string {
  return edn(
    ...operations.flatMap((operation) => {
      const [begin = '', end = ''] = operation.split(' => ');
      const [process = '', f = ''] = begin.split(' ');
      return [begin.replace(' ', ' invoke '), `${process} ok ${f} ${end}`];
    }),
  );
}

export const same = (process: number, f: string, value: string): string =>
  `${process} ${f} ${value} => ${value}`;

/** The verdict, from the exit code, or the error message. */
export async function judge(input: string, ...options: string[]): Promise<string> {
  const { err, code } = await cli(['check', '-', ...options], { input });
  return ['valid', 'invalid', err, 'unknown'][code] ?? `exit ${code}`;
}

export type Row = readonly [what: string, verdict: string, history: string, ...options: string[]];

/** Tests that each history gets its verdict, or is refused with these words. */
export function expectVerdicts(rows: readonly Row[]): void {
  test.each(rows)('%s: %s', async (_what, verdict, history, ...options) => {
    const said = await judge(history, ...options);
    // The error message may be longer than the expected text.
    expect(said.includes('expected') && said.includes(verdict) ? verdict : said).toBe(verdict);
  });
}
