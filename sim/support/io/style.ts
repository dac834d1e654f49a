/** How a report is written for its reader: a terminal, a test runner or a file. */

export interface Paint {
  readonly good: (text: string) => string;
  readonly bad: (text: string) => string;
  readonly warn: (text: string) => string;
  readonly dim: (text: string) => string;
  readonly bold: (text: string) => string;
  readonly yes: string;
  readonly no: string;
  readonly open: string;
}

export interface Style {
  readonly paint: Paint;
  /** `npm run sim --` or `schism`: the start of a command that the reader can copy. */
  readonly call: string;
  /** `-v`: a failure also shows its causes, how it was shrunk, and all of its files. */
  readonly isVerbose?: boolean;
  readonly io: {
    readonly out: { readonly isTty: boolean; readonly columns: number };
    /** Receives warnings, such as a file that could not be written. */
    note(text: string): void;
  };
}

/** No colours and no terminal; warnings are added to `notes`. */
export function plainStyle(notes: string[] = []): Style {
  const same = (text: string) => text;
  const colours = { good: same, bad: same, warn: same, dim: same, bold: same };
  return {
    paint: { ...colours, yes: '✓', no: '✗', open: '○' },
    call: 'npx --no schism',
    io: { out: { isTty: false, columns: 100 }, note: (text) => void notes.push(text) },
  };
}

/** Quotes an argument for the shell. cmd.exe has no single quotes. */
export function quoted(argument: string): string {
  if (process.platform === 'win32') {
    return /^[\w./\\:+-]+$/.test(argument) ? argument : `"${argument.replaceAll('"', '""')}"`;
  }
  if (/^[\w./:@%+,=-]+$/.test(argument)) return argument;
  return `'${argument.replaceAll("'", String.raw`'\''`)}'`;
}
