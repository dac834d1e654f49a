/** Checks that run before the YAML parser sees a text. */

/** The nesting depth that the parser handles without a stack overflow. */
export const PARSABLE = 500;

/**
 * Returns the line and column at which nesting exceeds `PARSABLE`, through brackets, indentation or
 * items on one line (`- - - x`). Brackets in quotes count too, since no real text nests that deep.
 */
export function firstTooDeep(lines: readonly string[]): [number, number] | null {
  let brackets = 0;
  /** The columns at which the open blocks begin. */
  const blocks: number[] = [];
  for (const [i, line] of lines.entries()) {
    const indent = line.search(/\S/);
    if (indent < 0 || line[indent] === '#') continue;
    while ((blocks.at(-1) ?? -1) >= indent) blocks.pop();
    blocks.push(indent);
    let isStart = true;
    for (let at = indent; at < line.length; at++) {
      const character = line.charAt(at);
      if (character === '[' || character === '{') brackets++;
      else if (character === ']' || character === '}') brackets = Math.max(0, brackets - 1);
      else if (isStart && at > indent && '-?:'.includes(character)) blocks.push(at);
      isStart &&= ' \t-?:'.includes(character);
      if (brackets > PARSABLE || blocks.length > PARSABLE) return [i + 1, at + 1];
    }
  }
  return null;
}

/** Returns the line and column of the first character that is invalid in YAML. */
export function firstInvalidCharacter(lines: readonly string[]): [number, number] | null {
  for (const [i, line] of lines.entries()) {
    // oxlint-disable-next-line no-control-regex -- control characters are what is looked for
    const column = line.search(/[\u0000-\u0008\u000b\u000c\u000e-\u001f\u007f\ufffd]/);
    if (column >= 0) return [i + 1, column + 1];
  }
  return null;
}
