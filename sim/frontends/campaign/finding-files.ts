/** The files of a finding come from the journal. What the user has made of them since stays. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { movedText } from '../../load/registry/index.ts';
import {
  editedBeside,
  savedTrace,
  traceWithoutSecrets,
  writeArtifacts,
} from '../../pipeline/index.ts';
import { replayStory, writeUpPaths, type ArtifactPaths } from '../../report/index.ts';
import { writeWhole, type Style } from '../../support/io/index.ts';
import { readEnds, runIdOf } from '../../trace/index.ts';
import { keptWithoutSecrets } from './older-secrets.ts';
import type { Kept } from './records.ts';

const idOf = ({ trace }: Kept): string | null => runIdOf(readEnds(Buffer.from(trace, 'base64')));

/** Whether the trace is none of the journal's `runs`, as after `trace refresh`. */
function isRefreshed(path: string, runs: readonly Kept[]): boolean {
  const id = runIdOf(savedTrace(path));
  return (
    id !== null && runs.every((run) => idOf(run) !== id && idOf(keptWithoutSecrets(run)) !== id)
  );
}

/** `bytes` is the trace of `kept`. `earlier` are the runs of the journal that it may replace. */
export function writeRun(
  path: string,
  { kept, bytes }: { readonly kept: Kept; readonly bytes: Uint8Array },
  earlier: readonly Kept[],
  style: Style,
): void {
  if (isRefreshed(path, [kept, ...earlier])) return;
  const { tale: storyData = replayStory(bytes), writeUp = null } = kept;
  // Beside the same run, a file of the user's is no news.
  const isThere = runIdOf(savedTrace(path)) === idOf(kept);
  const told = isThere ? { ...style, io: { ...style.io, note() {} } } : style;
  writeArtifacts({ ...kept, bytes, storyData, writeUp }, { name: '', out: path }, told);
}

/** For a merge: copies a refreshed trace and an edited scenario, unless a part before has. */
export function copyUsersWork(from: string, to: string, runs: readonly Kept[]): void {
  const trace = savedTrace(from);
  if (trace === null) return;
  const [scenario = '', copy = ''] = [from, to].map((path) => path.replace(/msgpack$/, 'yaml'));
  const isNew = isRefreshed(from, runs);
  if (isNew && !existsSync(to)) writeWhole(to, 'trace', traceWithoutSecrets(readFileSync(from)));
  const isEdited = editedBeside(from, trace) !== null;
  if (!(isNew || isEdited) || !existsSync(scenario) || existsSync(copy)) return;
  const text = movedText(readFileSync(scenario, 'utf8'), dirname(from), dirname(to));
  writeWhole(copy, 'new file', text);
}

/** Null if there is no trace. */
export function filesAt(trace: string): ArtifactPaths | null {
  if (savedTrace(trace) === null) return null;
  const [scenario = null, page = null] = ['yaml', 'html']
    .map((ending) => trace.replace(/msgpack$/, ending))
    .map((path) => (existsSync(path) ? path : null));
  const texts = Object.entries(writeUpPaths(trace)).filter(([, path]) => existsSync(path));
  return { trace, scenario, page, ...Object.fromEntries(texts) };
}
