/**
 * Tells the user's function from the code under test when both are in one file. The indentation
 * decides, because the bundler gives no syntax tree.
 */
const EXPORT = /\bexport\b.*\bdefault\b|module\.exports/;
const CLASS = /\bclass\b(?: +[\w$]+|\s*\{)/;
const DECLARED = /^(?:export +)?(?:async +)?(?:function|const|let|var) +([\w$]+)/;
/** Comments, and the lines that close or continue a heading, begin no block. */
const NO_HEADING = /^\s*(?:$|\/[/*]|[*)}\]>{])/;
const STRING_OR_COMMENT = /(['"`]).*?\1|\/\/.*/g;

/** The index of the line that exports the function, or -1. */
export function exportLineIn(lines: readonly string[]): number {
  return lines.findIndex((line) => EXPORT.test(line));
}

/** Whether the line with this number is in the exported function, and in no class within it. */
export function isInDefaultExport(text: string, number: number): boolean {
  const lines = text.split('\n').map((line) => line.replaceAll(STRING_OR_COMMENT, "''"));
  const headings = headingsOf(text.split('\n', number)).map((index) => lines[index] ?? '');
  if (headings.some((heading) => CLASS.test(heading))) return false;
  const exported = new Set(lines[exportLineIn(lines)]?.match(/[\w$]+/g));
  const outermost = DECLARED.exec(headings.at(-1)?.trim() ?? '')?.[1] ?? '';
  return headings.some((heading) => EXPORT.test(heading)) || exported.has(outermost);
}

/** The indexes of the last line and of the lines that begin its blocks, innermost first. */
function headingsOf(lines: readonly string[]): number[] {
  const headings: number[] = [];
  let least = Infinity;
  for (const [index, line] of [...lines.entries()].toReversed()) {
    const indent = line.search(/\S/);
    if (NO_HEADING.test(line) || indent >= least) continue;
    headings.push(index);
    least = indent;
  }
  return headings;
}
