/** Edits the text of a scenario, preserving its comments and everything else. */
import { parseDocument } from 'yaml';
import { keepAsTyped } from '../check/as-typed.ts';

/** Sets the value at a path of keys. An undefined value deletes the key. */
export interface Edit {
  readonly path: readonly string[];
  readonly value: unknown;
}

/** An edit for each of these fields, in the section at `path`. */
export function setting(fields: object, ...path: readonly string[]): Edit[] {
  return Object.entries(fields).map(([key, value]): Edit => ({ path: [...path, key], value }));
}

export function removing(...keys: readonly string[]): Edit[] {
  return keys.map((key) => ({ path: [key], value: undefined }));
}

/** Whether the text sets this path explicitly. */
export function isWritten(text: string, path: readonly string[]): boolean {
  return parseDocument(text).hasIn(path);
}

/** Changes values in the YAML of a valid scenario, and keeps its comments. */
export function editScenario(text: string, edits: readonly Edit[]): string {
  const document = parseDocument(text);
  keepAsTyped(document);
  for (const { path, value } of edits) {
    if (value === undefined) document.deleteIn(path);
    else document.setIn(path, document.createNode(value));
  }
  return document.toString({ lineWidth: 100 });
}
