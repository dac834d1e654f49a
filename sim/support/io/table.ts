/** Labelled rows and large numbers. */
import { wrapped } from './wrap.ts';

/** `width`: that of the labels. Rows are folded at `columns`. */
export function table(
  rows: readonly (readonly [string, string])[],
  width = 9,
  columns = Infinity,
): string {
  return rows.map(([name, text]) => wrapped(`  ${name.padEnd(width)} `, text, columns)).join('');
}

export function number(value: number): string {
  return value.toLocaleString('en');
}
