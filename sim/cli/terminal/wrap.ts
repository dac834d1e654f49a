/** Word wrapping for terminal output. */
import type { Session } from './session.ts';

/** Returns a function that wraps `text` after the prefix `lead`, with a hanging indent. */
export function wrapper({ io }: Session): (lead: string, text: string) => string {
  const room = io.out.isTty ? Math.min(io.out.columns, 100) : 100;
  return (lead, text) => {
    // oxlint-disable-next-line no-control-regex -- colours take no room
    const width = lead.replaceAll(/\u001b\[\d+m/g, '').length;
    const lines: string[] = [];
    let line = '';
    for (const word of text.split(' ')) {
      if (line !== '' && width + line.length + 1 + word.length > room) {
        lines.push(line);
        line = word;
      } else line = line === '' ? word : `${line} ${word}`;
    }
    lines.push(line);
    const [first = '', ...rest] = lines;
    return [`${lead}${first}\n`, ...rest.map((more) => `${' '.repeat(width)}${more}\n`)].join('');
  };
}
