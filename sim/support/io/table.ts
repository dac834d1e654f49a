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

/** Groups the digits. Counts avoid `toLocaleString`, whose first call loads Unicode's tables. */
export function number(value: number): string {
  const digits = String(value);
  if (!/^\d+$/.test(digits)) return value.toLocaleString('en');
  return digits.replaceAll(/\B(?=(?:\d{3})+$)/g, ',');
}
