/** Writes the Markdown report and the log file of a failing run beside its trace. */
import type { LogLine } from '../../engine/index.ts';
import { quoted, tryToWrite, type Style } from '../../support/io/index.ts';
import { Ends } from '../story/index.ts';
import { codeBlock, codeSpan, paragraphs, section, shareable } from './text.ts';
import { rowsOf, type WriteUp } from './write-up.ts';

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
  const tell = (line: string): void => io.note(line);
  const hasLog = texts.log !== '' && tryToWrite(log, 'log', texts.log, tell);
  const repeat = section(
    'How to repeat it',
    `This report describes the run in ${codeSpan(trace)}. ` +
      'You need that file, the files that the scenario names, and the versions above.',
    codeBlock(commandsText(`${call} replay ${quoted(trace)}`), COMMANDS_ROOM, 'sh'),
    hasLog ? `${codeSpan(log)} has the log of each node, between the requests and faults.` : '',
  );
  const hasReport = tryToWrite(
    markdown,
    'report',
    `${paragraphs([texts.markdown, repeat])}\n`,
    tell,
  );
  return { ...(hasReport && { markdown }), ...(hasLog && { log }) };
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
  const text = shareable([...rows.first, ...gap, ...rows.last].join(''));
  return tryToWrite(log, 'log', text, (line) => io.note(line)) ? log : null;
}

function commandsText(replay: string): string {
  return [
    '# Repeat the run exactly. Add --prints for every event and log line.',
    replay,
    '# After a change of the code: is the failure still there?',
    `${replay} --lenient`,
  ].join('\n');
}
