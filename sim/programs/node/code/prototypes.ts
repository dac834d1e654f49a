/**
 * V8 copies the layout of a class's prototype for each method that is added later. ioredis adds 600
 * in a loop, which was half of the start of a process. A hash table takes them in linear time.
 */
import { parsed } from '../../../support/syntax/index.ts';

/** Only spares the parser the files that have no such class. */
const CLASS = /^class (\w+)/gm;

/**
 * Follows each top-level class that gets computed methods with a call of `Loader.expectMethods`.
 * That is outside every function and at the end of a line, so no `toString` or stack trace changes.
 */
export function withOpenPrototypes(code: string): string {
  const isExtended = (name = '') => code.includes(`${name}.prototype[`);
  if (!code.matchAll(CLASS).some(([, name]) => isExtended(name))) return code;
  let result = code;
  for (const statement of parsed(code)?.body.toReversed() ?? []) {
    if (statement.type !== 'ClassDeclaration') continue;
    const { id, end } = statement;
    if (!isExtended(id.name) || code[end] !== '\n') continue;
    result = `${result.slice(0, end)} __loader.expectMethods(${id.name});${result.slice(end)}`;
  }
  return result;
}
