/**
 * Questions to Redis, and what the real server has answered: families begin with `# `, and an
 * answer stands below its line, indented. Spaces stand between words, `␣` within one, and `""` is
 * an empty word.
 */
import { readFileSync } from 'node:fs';

export type Answered = readonly [line: string, answer: string];

export const recordName = 'redis-answers.txt';

/** A line without an answer is a new question. */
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
