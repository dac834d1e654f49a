/** Reads a message from its bytes. It shares no code with the reports that it helps to judge. */
import { Parser } from 'pg-protocol/dist/parser.js';
import type { Run, Sent } from './guilty.ts';

type Fields = Readonly<Record<string, unknown>>;

export interface Message {
  /** What tells it from other messages: its type, its path, or how its statement begins. */
  readonly name: string;
  /** Values that a line must give with their names. */
  readonly fields: Fields;
  /** Parameters and columns, which a line may give without their names. */
  readonly values: Fields;
  /** A line about it has a time in this range, in microseconds. A reply may join its request. */
  readonly from: number;
  readonly until: number;
}

interface Wire {
  readonly stream?: { readonly key: string; readonly up: boolean; readonly reset?: boolean };
  readonly items?: readonly unknown[];
  readonly datagram?: { readonly data: string };
  /** Maelstrom: a message between nodes, and a client's request. */
  readonly line?: string;
  readonly command?: Fields;
}

const wireOf = ({ payload }: Sent) => (payload ?? {}) as Wire;
const bytesOf = (parts: readonly Sent[]) =>
  parts.flatMap((part) => wireOf(part).items?.filter((item) => typeof item === 'string')).join('');

/**
 * The messages that `sent` completes. None if it says nothing of the program's: a handshake, an
 * acknowledgement, the end of a connection, or the reply to BEGIN.
 */
export function messagesIn(sent: Sent, run: Run, isSent = false): Message[] {
  const { stream, datagram, line, command } = wireOf(sent);
  const times = { from: sent.sentAt, until: sent.arrivedAt ?? sent.sentAt };
  if (command !== undefined) return [{ ...times, ...named(command) }];
  if (stream === undefined) {
    const text = datagram?.data ?? line;
    return text === undefined ? [] : [{ ...times, ...textMessage(text) }];
  }
  if (bytesOf([sent]) === '') return [];
  const connection = run.events
    .flatMap((event) => event.sent)
    .filter((one) => wireOf(one).stream?.key === stream.key && bytesOf([one]) !== '');
  const before = connection.slice(0, connection.indexOf(sent) + 1);
  const [own, asked] = lastTurns(before);
  const whole = bytesOf(connection.filter((one) => wireOf(one).stream?.up));
  const [request, reply] = stream.up ? [own, []] : [asked, own];
  const joined = { ...times, from: (request[0] ?? sent).sentAt };
  if (/^[A-Z]+ \S+ HTTP\/1/.test(whole)) {
    // The head of a request may leave before its body.
    const rest = isSent ? connection.filter(({ sentAt }) => sentAt === sent.sentAt) : [];
    const text = bytesOf([...new Set([...own, ...rest])]);
    const [, path = '', query] = / ([^\s?]+)\??(\S*)/.exec(bytesOf(request)) ?? [];
    const parameters = stream.up ? Object.fromEntries(new URLSearchParams(query)) : {};
    const fields = { ...parameters, ...objectIn(text.slice(text.indexOf('\r\n\r\n'))) };
    return [{ ...joined, name: path.split('/').at(-1) ?? '', fields, values: {} }];
  }
  if (whole.slice(4, 8) === '\0\x03\0\0') {
    const { sql, parameters } = statementIn(bytesOf(request));
    if (sql === '' || (sql === 'BEGIN' && !isSent)) return [];
    // The server may run a statement, and a report list it, until its reply is sent.
    const answer = connection[before.length];
    const until = stream.up ? (answer?.sentAt ?? times.until) : times.until;
    const name = sql.replaceAll(/\s+/g, ' ').slice(0, 30);
    const values = { ...parameters, ...firstRow(bytesOf(reply)) };
    return [{ ...joined, until, name, fields: {}, values }];
  }
  if (/^\*\d+\r\n/.test(whole)) {
    const commands = [...bytesOf(request).matchAll(/\*\d+\r\n\$\d+\r\n(\w+)/g)];
    return commands.map(([, name = '']) => ({ ...joined, name, fields: {}, values: {} }));
  }
  // Lines of text. The first may have begun in an earlier segment.
  const earlier = bytesOf(own.slice(0, -1));
  const lines = (earlier.slice(earlier.lastIndexOf('\n') + 1) + bytesOf([sent])).split('\n');
  return lines.filter((one) => one !== '').map((one) => ({ ...joined, ...textMessage(one) }));
}

/** The segments that one end sent last without an answer, and those of the other end before. */
function lastTurns(parts: readonly Sent[]): [Sent[], Sent[]] {
  const turns: Sent[][] = [];
  for (const part of parts) {
    if (turns.at(-1)?.[0]?.from === part.from) turns.at(-1)?.push(part);
    else turns.push([part]);
  }
  return [turns.at(-1) ?? [], turns.at(-2) ?? []];
}

function objectIn(text: string): Fields | null {
  try {
    return JSON.parse(text.slice(text.indexOf('{'), text.lastIndexOf('}') + 1)) as Fields;
  } catch {
    return null;
  }
}

function named(object: Fields) {
  const fields = (object['body'] ?? object) as Fields;
  return { name: typeof fields['type'] === 'string' ? fields['type'] : '', fields, values: {} };
}

function textMessage(text: string) {
  const object = objectIn(text);
  return object ? named(object) : { name: /\w+/.exec(text)?.[0] ?? '', fields: {}, values: {} };
}

/** The Query, or the Parse and Bind, among a Postgres client's messages. */
function statementIn(text: string): { sql: string; parameters: Fields } {
  const bytes = Buffer.from(text, 'latin1');
  let sql = '';
  const parameters: Record<string, string> = {};
  for (let at = 0; at + 5 <= text.length && text[at] !== '\0';) {
    const end = at + 1 + bytes.readUInt32BE(at + 1);
    const [first = '', second = ''] = text.slice(at + 5, end).split('\0');
    if (text[at] === 'Q') sql = first;
    if (text[at] === 'P') sql = second;
    if (text[at] === 'B' && end <= text.length) {
      let next = at + 7 + first.length + second.length;
      next += 4 + 2 * bytes.readUInt16BE(next);
      for (let n = 1, count = bytes.readUInt16BE(next - 2); n <= count; n++) {
        const length = Math.max(0, bytes.readInt32BE(next));
        parameters[`$${n}`] = text.slice(next + 4, (next += 4 + length));
      }
    }
    at = end;
  }
  return { sql, parameters };
}

function firstRow(text: string): Fields {
  const found: Record<string, unknown[]> = {};
  new Parser().parse(Buffer.from(text, 'latin1'), (message) => {
    if ('fields' in message) found[message.name] ??= message.fields as unknown[];
  });
  const { rowDescription = [], dataRow = [] } = found;
  return Object.fromEntries(
    dataRow.map((value, i) => [(rowDescription[i] as { name: string }).name, value]),
  );
}
