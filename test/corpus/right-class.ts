/** An entry of the corpus: a right class, the guide's test for it, and its bugs. */
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import type { SubjectInput } from 'schism/property';
import { applyEdit, type Edit } from './edits.ts';

/** What distinguishes a class from its source, or a bug from its right twin. */
export interface Change {
  readonly edits?: readonly Edit[];
  readonly options?: Readonly<Record<string, unknown>>;
}

/** The keys of `subject`, other than the class. */
export type Keys = Omit<SubjectInput, 'protocol'>;

export interface RightClass extends Change {
  /** The folder of the source, below `test`. */
  readonly folder: string;
  /** The file that exports `createNode`. */
  readonly module: string;
  /** The guide's test has one property for each. */
  readonly tests: readonly Keys[];
  /** The class is the right twin of each. */
  readonly bugs?: Readonly<Record<string, Change>>;
}

/** The guide's clients, for a class that answers them. */
export const CLIENTS: Partial<Keys> = {
  workload: { clients: 2, operations: { kind: 'map', keys: 3 } },
};

/** The test of docs/your-class.md. `keys` has only what the manual prescribes for such a class. */
export function crashTests(keys: Partial<Keys> = {}): Keys[] {
  return [3, 5].map((nodes) => ({ cluster_config: { nodes }, ...keys }));
}

/** The test of docs/your-paxos-or-pbft.md for a class that tolerates Byzantine nodes. */
export function byzantineTests(keys: Partial<Keys> = {}): Keys[] {
  return [false, true].map((byzantine) => ({
    cluster_config: { nodes: 4 },
    network_assumptions: { byzantine },
    ...keys,
  }));
}

/** Writes a class into `folder`, with the bug if there is one, and returns its test's subjects. */
export function writeClass(folder: string, right: RightClass, bug: Change = {}): SubjectInput[] {
  cpSync(join(import.meta.dirname, '..', right.folder), folder, { recursive: true });
  for (const edit of [...(right.edits ?? []), ...(bug.edits ?? [])]) applyEdit(folder, edit);
  const options = { ...right.options, ...bug.options };
  return right.tests.map((keys) => ({ protocol: join(folder, right.module), options, ...keys }));
}

/** Bugs that the class turns on if its option `bugs` lists them. */
export function byOption(names: readonly string[]): Record<string, Change> {
  return Object.fromEntries(names.map((name) => [name, { options: { bugs: [name] } }]));
}

/** Bugs of one edit each. `file` is for those that name none. */
export function byEdit(
  bugs: readonly [name: string, edit: Omit<Edit, 'file'> & Partial<Edit>][],
  file = '',
): Record<string, Change> {
  return Object.fromEntries(bugs.map(([name, edit]) => [name, { edits: [{ file, ...edit }] }]));
}
