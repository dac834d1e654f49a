/** The differences between a test and one of its runs. They name neither code nor environment. */
import { isDeepStrictEqual } from 'node:util';
import { isMapping } from '../../engine/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { changed, draftOf, openAsWritten, type Subject } from '../../load/run/index.ts';
import type { Edit } from '../../scenario/index.ts';

/** The new value for each dotted key. Null removes a key. */
export type Changes = Readonly<Record<string, unknown>>;

/** These describe the run. */
export const OF_RUN = `duration faults random_faults schedule after_schedule calls slow_nodes
  checked_until kept_requests maelstrom.operations workload.requests`.split(/\s+/);
/** These and the sections describe the test, whose later changes have priority. */
const OF_TEST = `machine load invariants consistency_requirement beyond_tolerance
  maelstrom.node_count maelstrom.concurrency`.split(/\s+/);
const SECTIONS = 'cluster_config network_assumptions workload disk options initial'.split(' ');

const OF_CODE = ['workload.adapter', 'workload.env', 'workload.args'];

export function isChangeable(key: string, value?: unknown): boolean {
  if ([...OF_RUN, ...OF_TEST].includes(key)) return true;
  if (key === 'workload' && isMapping(value) && 'adapter' in value) return false;
  return SECTIONS.includes(key.replace(/\.[a-z][\w-]*$/i, '')) && !OF_CODE.includes(key);
}

export const valueAt = (subject: Subject, key: string): unknown =>
  draftOf(subject).at(...key.split('.'));

/** The changes that turn `from` into `to`. They repeat all that describes the run of `to`. */
export function changesBetween(from: Subject, to: Subject): Changes {
  const fields = SECTIONS.flatMap((section) => {
    const before = valueAt(from, section) ?? {};
    const after = valueAt(to, section);
    if (!isMapping(before) || !isMapping(after)) return section;
    return Object.keys({ ...before, ...after }).map((key) => `${section}.${key}`);
  });
  const isNeeded = (key: string): boolean =>
    !isDeepStrictEqual(valueAt(from, key), valueAt(to, key)) ||
    (OF_RUN.includes(key) && valueAt(to, key) !== undefined);
  const keys = [...fields, ...OF_TEST, ...OF_RUN].filter(isNeeded);
  return Object.fromEntries(keys.map((key) => [key, valueAt(to, key) ?? null]));
}

export function asEdits(changes: Changes): Edit[] {
  return Object.entries({ ...changes, lesson: null, shows: null, expect: null }).map(
    ([key, value]) => ({
      path: key.split('.'),
      value: value ?? undefined,
    }),
  );
}

/** A file's ended checks add to those of its test, and undo none. */
export function withLimitsOf(test: Subject, saved: Subject): Subject {
  const { checked_until: ends = {} } = saved.scenario;
  const edits: Edit[] = Object.entries(test.scenario.checked_until ?? {})
    .filter(([id, us]) => us < (ends[id] ?? Infinity))
    .map(([id]) => ({ path: ['checked_until', id], value: draftOf(test).at('checked_until', id) }));
  return edits.length === 0 ? saved : changed(saved, edits);
}

/** The nodes of a Maelstrom test are loaded for one size of the cluster. */
export async function withNodes(subject: Subject, loaded: Subject): Promise<Subject | null> {
  const size = subject.scenario.maelstrom?.node_count;
  if (size === loaded.scenario.maelstrom?.node_count) return subject;
  const opened = await openAsWritten(subject.text, subject.file, catalogue);
  return opened.ok ? opened.open : null;
}
