/** Folds all text on its way to a terminal, which would break long lines inside words. */
import { stripVTControlCharacters } from 'node:util';
import { maskSecrets, wrapped } from '../../support/io/index.ts';
import type { Io } from './io.ts';

const PROGRAM = /\b(?<![/.-])(?:schism|np[mx]|pnpm|yarn|gdb|node(?= -)) /;
/** They end at the punctuation of the sentence around the command. */
const ARGUMENTS = /(?:'[^']*'|"[^"]*"|\\.|(?![,;.] )[^`])*/;
const COMMAND = new RegExp(PROGRAM.source + ARGUMENTS.source);
const CODE = /`[^`]*`/;
/** It may have spaces. */
const PATH = /[/\\][^,;:()]{0,200}?\.(?:html|msgpack|ya?ml|md|json|csv|log|[cm]?[jt]s)\b/;
/** What a reader copies, and must therefore stay on one row. */
const COPIED = new RegExp([CODE, COMMAND, PATH].map(({ source }) => source).join('|'), 'g');
/** Stands for a space at which no row may end. */
const GLUE = '\uFFFF';

/** A source line, its carets, YAML, JSON, or a command after at most a label such as `Replay`. */
const VERBATIM = new RegExp(String.raw`^ *(?:\d* \| |(?:- )?\{|.{0,11}${PROGRAM.source})`);
/** A path gains nothing from a row of its own. */
const LAST_PATH = new RegExp(String.raw` \S*${PATH.source}$`);

/** The one or two columns before the text of a table's row. */
const COLUMNS = /^ *(?:\S.*? {2,}){1,2}/;
/** The indent of a sentence, and its first two characters with their colours. */
const BEGINNING = /^ *(?:(?:\p{Cc}\[\d+m)*.){0,2}/u;
/** The least room for a column of text. A row of shorter cells has figures, and stays whole. */
const NARROWEST = 20;

/** Files and pipes get whole lines. So does standard output if it has JSON. */
export function folding(io: Io, isJson = false): Io {
  const fold = (text: string): string =>
    maskSecrets(text).replaceAll(/.+/g, (line) => foldLine(line, io.out.columns));
  return {
    ...io,
    print: (text) => io.print(io.out.isTty && !isJson ? fold(text) : text),
    note: (text) => io.note(io.err.isTty ? fold(text) : text),
  };
}

/** A row of a table continues under its text, and a sentence a little to the right. */
function foldLine(line: string, width: number): string {
  const plain = stripVTControlCharacters(line);
  if (plain.replace(LAST_PATH, '').length <= width || VERBATIM.test(plain)) return line;
  const column = COLUMNS.exec(plain)?.[0].length ?? 0;
  if (plain.split('  ').every(({ length }) => length < NARROWEST)) return line;
  const glued = line.replaceAll(COPIED, (copied) => copied.replaceAll(' ', GLUE));
  const hasColumn = column > 0 && width - column >= NARROWEST;
  const [lead = ''] = (hasColumn ? COLUMNS : BEGINNING).exec(line) ?? [];
  return wrapped(lead, glued.slice(lead.length), width).slice(0, -1).replaceAll(GLUE, ' ');
}
