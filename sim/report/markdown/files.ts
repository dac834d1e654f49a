/** Writes the Markdown report and the log file of a failing run beside its trace. */
import { readFileSync } from 'node:fs';
import type { LogLine } from '../../engine/index.ts';
import { isFile, quoted, UsageError, writeWhole, type Style } from '../../support/io/index.ts';
import { Ends } from '../story/index.ts';
import { codeBlock, codeSpan, paragraphs, section, shareable } from './text.ts';
import { rowsOf, type WriteUp } from './write-up.ts';

/** A trace named like one of the user's documents must not replace that. */
const SIGNATURE = '<!-- A failure report, written by Schism. -->';
const COMMANDS_ROOM = 4000;
/** The characters at each end of a log without a trace. */
const LOG_ROOM = 4_000_000;

export interface WriteUpPaths {
  readonly markdown?: string;
  readonly log?: string;
}

export function writeUpPaths(trace: string): Required<WriteUpPaths> {
  const stem = trace.replace(/\.msgpack$/, '');
  return { markdown: `${stem}.md`, log: `${stem}.log.txt` };
}

/** Returns the paths of the files that it has written. */
export function saveWriteUp(trace: string, texts: WriteUp, { io, call }: Style): WriteUpPaths {
  const { markdown, log } = writeUpPaths(trace);
  if (isFile(markdown) && !contains(markdown, SIGNATURE)) {
    io.note(`cannot write ${markdown}: it is not a report of Schism; name the trace differently\n`);
    return {};
  }
  const hasLog = texts.log !== '';
  const repeat = section(
    'How to repeat it',
    `This report describes the run in ${codeSpan(trace)}. ` +
      'You need that file, the files that the scenario names, and the versions above.',
    codeBlock(commandsText(`${call} replay ${quoted(trace)}`), COMMANDS_ROOM, 'sh'),
    hasLog ? `${codeSpan(log)} has the log of each node, between the requests and faults.` : '',
  );
  try {
    if (hasLog) writeWhole(log, texts.log);
    writeWhole(markdown, `${paragraphs([texts.markdown, repeat, SIGNATURE])}\n`);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    io.note(`${error.message}\n`);
    return {};
  }
  return hasLog ? { markdown, log } : { markdown };
}

/** Writes the log file of a run that has no report. Null if it is empty or cannot be written. */
export function saveLog(stem: string, lines: readonly LogLine[], { io }: Style): string | null {
  if (lines.every(({ node }) => node === null)) return null;
  const rows = new Ends<string>(LOG_ROOM, ({ length }) => length);
  for (const { at, node, text } of lines) {
    rows.add(rowsOf([{ at, kind: node === null ? 'fault' : 'log', node: node ?? '', text }]));
  }
  const gap = rows.omitted === 0 ? [] : [`… ${rows.omitted} lines omitted\n`];
  const { log } = writeUpPaths(stem);
  try {
    writeWhole(log, shareable([...rows.first, ...gap, ...rows.last].join('')));
    return log;
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    io.note(`${error.message}\n`);
    return null;
  }
}

/** The reports that Schism has written beside a trace. */
export function reportsBeside(trace: string): Record<'page' | 'markdown' | 'log', string | null> {
  const { markdown, log } = writeUpPaths(trace);
  const page = markdown.replace(/md$/, 'html');
  return {
    page: contains(page, '<script id="schism-source"') ? page : null,
    markdown: contains(markdown, SIGNATURE) ? markdown : null,
    log: isFile(log) ? log : null,
  };
}

function contains(path: string, text: string): boolean {
  try {
    return isFile(path) && readFileSync(path).includes(text);
  } catch {
    return false;
  }
}

function commandsText(replay: string): string {
  return [
    '# Repeat the run exactly. Add --prints for every event and log line.',
    replay,
    '# After a change of the code: is the failure still there?',
    `${replay} --lenient`,
  ].join('\n');
}
