/** Shows what programs print in a replay, between its events. */
import type { LogEvent, Observer } from '../../engine/index.ts';
import { describesMessage, readableIn } from '../../report/story/index.ts';
import { printable } from '../../support/values/index.ts';
import { milliseconds, resolvedLabel, type Trace } from '../../trace/index.ts';

const LAST_PRINTS = 20;

export const shownLine = (text: string): string => printable(text.replaceAll('\t', '  '));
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

  constructor(trace: Trace, write: Prints['write']) {
    this.trace = trace;
    this.readable = readableIn(trace);
    this.write = write;
  }
  beforeEvent(): void {
    this.index++;
    this.write?.(this.eventRow(this.index));
  }
  afterEvent(): void {}
  onLog(node: number, { event, context }: LogEvent): void {
    const text = context?.['text'];
    if (event !== 'printed' || typeof text !== 'string' || describesMessage(text)) return;
    const { index, trace, last } = this;
    for (const part of text.split('\n')) {
      const line = row('', trace.events[index]?.at ?? 0, `  ${trace.header.nodes[node]} | ${part}`);
      this.count++;
      if (this.write !== null) this.write(line);
      else if (last.push({ index, line }) > LAST_PRINTS) last.shift();
    }
  }

  /** The last prints, each after the event that caused it. */
  ending(): string {
    const { last, count } = this;
    if (last.length === 0) return '';
    const lines = last.map(({ index, line }, i) =>
      last[i - 1]?.index === index ? line : this.eventRow(index) + line,
    );
    const more = `the last ${last.length} of ${count} printed lines; --prints shows all\n`;
    return (count > last.length ? more : '') + lines.join('');
  }

  private eventRow(index: number): string {
    const event = this.trace.events[index];
    return event === undefined
      ? ''
      : row(String(index), event.at, resolvedLabel(this.readable(event)));
  }
}
