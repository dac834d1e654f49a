/**
 * Reads and writes recorded Redis commands with the real server's replies. A group begins with `#
 * `, and each reply is indented below its command. Spaces separate arguments, `␣` is a space within
 * one, and `""` is an empty argument.
 */
import { readFileSync } from 'node:fs';

export type Answered = readonly [line: string, answer: string];

export const recordName = 'redis-answers.txt';

/** A line without a reply is a new command that has not been recorded yet. */
export function readRecord(file: string): ReadonlyMap<string, readonly Answered[]> {
  const text = readFileSync(new URL(`../../../golden/${file}`, import.meta.url), 'utf8');
  const parts = text.split(/^# /m).slice(1);
  return new Map(
    parts.map((family): [string, Answered[]] => {
      const [name = '', ...lines] = family.trimEnd().split(/\n(?! {4})/);
      return [name, lines.map((line) => split(line))];
    }),
  );
}

export const families = readRecord(recordName);

function split(entry: string): Answered {
  const [line = '', answer = ''] = entry.split('\n    ');
  return [line, answer];
}

export function format(family: string, answered: readonly Answered[]): string {
  const lines = answered.map(([line, answer]) => (answer === '' ? line : `${line}\n    ${answer}`));
  return [`# ${family}`, ...lines, ''].join('\n');
}
