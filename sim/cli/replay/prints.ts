/** Shows what programs print in a replay, between its events. */
import type { LogEvent, Observer } from '../../engine/index.ts';
import { describesMessage, readableIn, withoutColours } from '../../report/story/index.ts';
import { printable } from '../../support/values/index.ts';
import { milliseconds, resolvedLabel, type Trace } from '../../trace/index.ts';

const LAST_PRINTS = 20;
/** Masking and writing each line of a flood by itself would be slow. */
const PIECE = 65_536;

export const shownLine = (text: string): string =>
  printable(withoutColours(text).replaceAll('\t', '  ')).replaceAll(/\p{Bidi_Control}/gu, '·');
const row = (index: string, at: number, text: string) =>
  `${index.padStart(5)}  ${milliseconds(at).padStart(11)}  ${shownLine(text)}\n`;

export class Prints implements Observer {
  private readonly trace: Trace;
  /** Gets every event and print at once. Without it, only the last prints are kept. */
  private readonly write: ((text: string) => void) | null;
  private readonly last: { readonly index: number; readonly line: string }[] = [];
  private readonly readable: ReturnType<typeof readableIn>;
  private index = -1;
  private count = 0;
  private unwritten = '';

  constructor(trace: Trace, write: Prints['write']) {
    this.trace = trace;
    this.readable = readableIn(trace);
    this.write = write;
  }
  beforeEvent(): void {
    this.flush();
    this.index++;
    this.write?.(this.eventRow(this.index));
  }
  afterEvent(): void {
    this.flush();
  }
  onLog(node: number, { event, context }: LogEvent): void {
    const text = context?.['text'];
    if (event !== 'printed' || typeof text !== 'string' || describesMessage(text)) return;
    const { index, trace, last } = this;
    for (const part of text.split('\n')) {
      const line = row('', trace.events[index]?.at ?? 0, `  ${trace.header.nodes[node]} | ${part}`);
      this.count++;
      if (this.write !== null) this.unwritten += line;
      else if (last.push({ index, line }) > LAST_PRINTS) last.shift();
      if (this.unwritten.length > PIECE) this.flush();
    }
  }

  /** The last prints, each after the event that caused it. */
  ending(): string {
    const { last, count } = this;
    if (last.length === 0) return this.unwritten;
    const lines = last.map(({ index, line }, i) =>
      last[i - 1]?.index === index ? line : this.eventRow(index) + line,
    );
    const more = `the last ${last.length} of ${count} printed lines; --prints shows all\n`;
    return (count > last.length ? more : '') + lines.join('');
  }

  private flush(): void {
    if (this.unwritten !== '') this.write?.(this.unwritten);
    this.unwritten = '';
  }

  private eventRow(index: number): string {
    const event = this.trace.events[index];
    return event === undefined
      ? ''
      : row(String(index), event.at, resolvedLabel(this.readable(event)));
  }
}
