/** The folders of processes in /proc. They are not on the disk: each look-up makes them anew. */
import type { OpenFile, Thread } from '../kernel.ts';
import { processFiles, threadIdsOf, type Subject } from './process-files.ts';
import { PROC_FOLDER } from './tree.ts';

type ProcEntry =
  | { readonly kind: 'directory'; readonly names: readonly string[] }
  | { readonly kind: 'file'; readonly text: () => string }
  | { readonly kind: 'link'; readonly target: string | OpenFile };

const folderOf = (ids: readonly number[], ...others: string[]): ProcEntry => ({
  kind: 'directory',
  names: [...others, ...ids.toSorted((a, b) => a - b).map(String)],
});

/** Linux takes no sign and no leading zero. */
const numberIn = (name: string): number => (/^(?:0|[1-9]\d*)$/.test(name) ? Number(name) : NaN);

function entryOf(
  subject: Subject,
  [name, next, ...rest]: readonly string[],
  isTask: boolean,
): ProcEntry | null {
  const { process } = subject;
  if (name === undefined)
    return folderOf([], 'cwd', 'exe', 'fd', ...processFiles.keys(), ...(isTask ? [] : ['task']));
  if (name === 'task' && !isTask) {
    const ids = threadIdsOf(subject);
    if (next === undefined) return folderOf(ids);
    const id = numberIn(next);
    return ids.includes(id) ? entryOf({ ...subject, id }, rest, true) : null;
  }
  if (name === 'fd') {
    if (next === undefined) return folderOf([...process.descriptors.keys()]);
    const target = process.descriptors.get(numberIn(next))?.file;
    return target !== undefined && rest.length === 0 ? { kind: 'link', target } : null;
  }
  if (next !== undefined) return null;
  if (process.status === null && (name === 'exe' || name === 'cwd'))
    return { kind: 'link', target: name === 'exe' ? process.executable : process.cwd };
  const text = processFiles.get(name);
  if (text === undefined) return null;
  return { kind: 'file', text: () => text(subject) };
}

/** `path` is absolute. Null unless it is /proc, or belongs to a process of the reader's machine. */
export function procEntry(reader: Thread, path: string): ProcEntry | null {
  if (path !== '/proc' && !path.startsWith('/proc/')) return null;
  const { processes, threads } = reader.kernel;
  const [, name, ...rest] = path.split('/').filter((part) => part !== '' && part !== '.');
  if (name === undefined)
    return folderOf(
      processes.map(({ pid }) => pid),
      'self',
    );
  const id = name === 'self' ? reader.process.pid : numberIn(name);
  const process =
    processes.find(({ pid }) => pid === id) ?? threads.find((thread) => thread.id === id)?.process;
  return process === undefined ? null : entryOf({ reader, process, id }, rest, false);
}

/** The path that leads to the inode of `path`. It differs only for a folder below /proc. */
export function pathOnDisk(reader: Thread, path: string): string {
  const isShared = procEntry(reader, path)?.kind === 'directory' && /^\/proc\/.*\w/.test(path);
  return isShared ? PROC_FOLDER : path;
}
