/** Writes the tables and lists of generated pages. */

export type Row = readonly string[];

export const byText = (a: string, b: string): number => (a < b ? -1 : 1);
export const quoted = (names: readonly string[]): string => `\`${names.join('`, `')}\``;

export function table(head: Row, rows: readonly Row[]): string {
  return [head, head.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}
