/** Decides from the text of a report whether it shows the guilty event. */
import type { Happened, Run, Sent } from './guilty.ts';
import { messagesIn, type Message } from './messages.ts';

const MOST_LINES = 40;

interface Line {
  readonly ms: number;
  readonly text: string;
}

/** The first block of lines that begin with a time. Each includes the lines that continue it. */
export function storyIn(report: string): { lines: Line[]; length: number } {
  const lines: Line[] = [];
  let length = 0;
  for (const text of report.split('\n')) {
    const [, ms] = /^\s*(\d+) ms {2}/.exec(text) ?? [];
    const last = lines.at(-1);
    if (ms !== undefined) lines.push({ ms: Number(ms), text });
    else if (last === undefined) continue;
    else if (text.trim() === '') break;
    else lines.splice(-1, 1, { ...last, text: `${last.text}\n${text}` });
    length++;
  }
  return { lines, length };
}

export function tooLongIn(report: string): string[] {
  const { length } = storyIn(report);
  return length > MOST_LINES ? [`a story of ${length} lines is too long`] : [];
}

export interface Judged {
  /** The guilty event, in words. */
  readonly guilty: string;
  /** What the report lacks. Null if the event has no input and no effect that a line shows. */
  readonly lacks: readonly string[] | null;
}

export function judge(report: string, run: Run, index: number, reads: readonly string[]): Judged {
  const event = run.events[index] as Happened;
  const { lines } = storyIn(report);
  const tooLong = tooLongIn(report);
  const inputs = event.input ? wanted(event.input, run, reads, false) : [];
  // An input that says nothing, such as a timer, shows by what the event does.
  const outputs = event.sent.flatMap((sent) => wanted(sent, run, reads, true));
  const candidates = inputs.length > 0 ? inputs : outputs;
  const [nearest] = candidates
    .map((one) => ({ one, lacks: lacking(one, lines) }))
    .toSorted((a, b) => a.lacks.rank - b.lacks.rank);
  const at = `event ${index} at ${Math.round(event.at / 1000)} ms`;
  const own = lines.filter(
    ({ ms, text }) =>
      isBetween(ms, event.input?.sentAt ?? event.at, event.at) &&
      event.nodes.some((node) => hasWord(text, node)),
  );
  // The last lines of every story have the time of its last event.
  const about = own.filter(({ text }) => !/ms {2}(?:Violation|Final state)/.test(text));
  const showsChange = event.hasChanged && about.some(({ text }) => !text.includes('→'));
  if (nearest !== undefined && (inputs.length > 0 || !showsChange)) {
    const guilty = `${at} ${inputs.length > 0 ? 'receives' : 'sends'} ${wantedText(nearest.one)}`;
    return { guilty, lacks: [...nearest.lacks.what, ...tooLong] };
  }
  const guilty = `${at}: ${event.move.label}`;
  if (about.length > 0) return { guilty, lacks: tooLong };
  const isSilent = !event.hasChanged && !event.input && event.sent.length === 0;
  return { guilty, lacks: isSilent ? null : ['any line of the event', ...tooLong] };
}

interface Wanted extends Message {
  readonly nodes: readonly [string, string];
}

/** The messages with only the fields that the fix reads. Several may arrive in one segment. */
function wanted(sent: Sent, run: Run, reads: readonly string[], isSent: boolean): Wanted[] {
  const read = (all: Message['fields']) =>
    Object.fromEntries(Object.entries(all).filter(([name]) => reads.includes(name)));
  const all = messagesIn(sent, run, isSent).map((message): Wanted => {
    const [fields, values] = [read(message.fields), read(message.values)];
    return { ...message, fields, values, nodes: [sent.from, sent.to] };
  });
  const count = ({ fields, values }: Wanted) => Object.keys({ ...fields, ...values }).length;
  return all.filter((one) => count(one) === Math.max(...all.map(count)));
}

function wantedText({ nodes, name, fields, values }: Wanted): string {
  const all = Object.entries({ ...fields, ...values });
  return [nodes.join(' → '), name, ...all.map(fieldText)].join(' ');
}

const fieldText = ([name, value]: [string, unknown]) => `${name}=${JSON.stringify(value)}`;

/** What is missing from the line that comes nearest to the message. */
function lacking(message: Wanted, lines: readonly Line[]): { what: string[]; rank: number } {
  const { nodes, name, fields, values, from, until } = message;
  const [fewest] = lines
    .filter(({ ms, text }) => isBetween(ms, from, until) && nodes.every((n) => hasWord(text, n)))
    .filter(({ text }) => text.toLowerCase().includes(name.toLowerCase()))
    .map(({ text }) => [
      ...Object.entries(fields).filter(([field, value]) => !hasField(text, field, value)),
      ...Object.entries(values).filter(([, value]) => !hasWord(text, String(value))),
    ])
    .toSorted((a, b) => a.length - b.length);
  if (fewest === undefined) return { what: ['a line with that message'], rank: Infinity };
  return { what: fewest.map((field) => `the field ${fieldText(field)}`), rank: fewest.length };
}

const isBetween = (ms: number, fromUs: number, untilUs: number) =>
  ms >= Math.round(fromUs / 1000) && ms <= Math.round(untilUs / 1000);

const escaped = (text: string) => text.replaceAll(/[^\w ]/g, '\\$&');
export const hasWord = (text: string, word: string) =>
  new RegExp(`(?<![\\w-])${escaped(word)}(?![\\w…-])`).test(text);

/** `term=3` or `"term":3`. A list may be given by its length, or whole. */
function hasField(text: string, name: string, value: unknown): boolean {
  const forms = Array.isArray(value)
    ? [String(value.length), String.raw`\[[^…]*?\]`]
    : [escaped(typeof value === 'string' ? value : JSON.stringify(value))];
  return new RegExp(`\\b${name}"?[=:] ?"?(?:${forms.join('|')})(?![\\w…])`).test(text);
}
