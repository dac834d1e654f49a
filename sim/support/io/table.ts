/** Labelled rows and large numbers. */

export function table(rows: readonly (readonly [string, string])[], width = 9): string {
  return rows.map(([name, text]) => `  ${name.padEnd(width)} ${text}\n`).join('');
}

export function number(value: number): string {
  return value.toLocaleString('en');
}
