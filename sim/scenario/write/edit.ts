/** Edits the text of a scenario, preserving its comments and everything else. */
import { parseDocument } from 'yaml';
import { keepAsTyped } from '../check/as-typed.ts';

/** Sets the value at a path of keys. An undefined value deletes the key. */
export interface Edit {
  readonly path: readonly string[];
  readonly value: unknown;
}

/** Whether the text sets this path explicitly. */
export function isWritten(text: string, path: readonly string[]): boolean {
  return parseDocument(text).hasIn(path);
}

/** The text must be a valid scenario. */
export function editScenario(text: string, edits: readonly Edit[]): string {
  const document = parseDocument(text);
  keepAsTyped(document);
  for (const { path, value } of edits) {
    if (value === undefined) document.deleteIn(path);
    else document.setIn(path, document.createNode(value));
  }
  return document.toString({ lineWidth: 100 });
}
