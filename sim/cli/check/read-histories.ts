/** Reads the history files for `check`, and collects their problems. */
import { formats, mostProblems, readHistory } from '../../history/formats/index.ts';
import type { FormatName, ReadHistory } from '../../history/formats/index.ts';
import { attempts, decodeText, readBytes, UsageError, type Io } from '../terminal/index.ts';

/** About 700,000 operations in Jepsen's format, which can be checked in 2 GB of memory. */
const mostBytes = 128_000_000;

export interface NamedHistory {
  readonly file: string;
  readonly read: ReadHistory;
}

/** Returns the readable histories, and the first few problems of each other file. */
export function readHistories(
  files: readonly string[],
  format: string | undefined,
  model: string | undefined,
  io: Io,
): { histories: NamedHistory[]; problems: string[] } {
  const problems: string[] = [];
  const histories = files.flatMap((file): NamedHistory[] => {
    const text = attempts(problems)(() => textOf(file, io));
    if (text === null) return [];
    const read = readHistory(text, format as FormatName | undefined, model);
    const detailed = read.problems.slice(0, mostProblems);
    problems.push(...detailed.map(({ line, message }) => `${file}:${line}: ${message}`));
    if (read.problems.length >= mostProblems) {
      problems.push(`${file}: these are the first ${mostProblems} problems; there may be more`);
    }
    return read.problems.length > 0 ? [] : [{ file, read }];
  });
  return { histories, problems };
}

export const formatNames: readonly string[] = Object.keys(formats);

function textOf(file: string, io: Io): string {
  const bytes = readBytes(file, io, '.jsonl', mostBytes);
  try {
    return decodeText(bytes, { fatal: true });
  } catch {
    throw new UsageError(
      `${file} is not a text file: expected a history in UTF-8, ` +
        'or in UTF-16 with a byte-order mark',
    );
  }
}
