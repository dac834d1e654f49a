/** Reads the real server's replies to logins and to the statements of its setup. */
import type { Outcome } from '../../../node/bridge.ts';
import { limitAdvice } from '../server/limits.ts';
import { decode, errorField, textAt, type Message } from '../messages.ts';
import type { Table } from './psql.ts';
import type { Command } from './supervisor.ts';

export const NO_SUCH_ROLE = '28000';
const NO_SUCH_DATABASE = '3D000';
/** What follows the name of a column in a row description. */
const COLUMN_BYTES = 18;

export function messagesIn({ outputs }: Outcome, connection: number | undefined): Message[] {
  const own = outputs.filter((output) => output.connection === connection);
  const text = own.map((output) => (output.kind === 'data' ? output.bytes : '')).join('');
  return decode(Buffer.from(text, 'latin1')).messages;
}

/** The code of the error, if a connection is refused because its role or database is missing. */
export function missingIn(reply: Outcome, { connection }: Command): string | null {
  const error = messagesIn(reply, connection).find(({ type }) => type === 'E');
  if (error === undefined || !errorField(error.body, 'M').endsWith('does not exist')) return null;
  return (
    [NO_SUCH_ROLE, NO_SUCH_DATABASE].find((one) => one === errorField(error.body, 'C')) ?? null
  );
}

export function tableIn(messages: readonly Message[]): Table {
  const start = messages.findLastIndex(({ type }) => type === 'T');
  const head = messages[start]?.body;
  if (head === undefined) return { columns: [], rows: [] };
  let at = 2;
  const columns = Array.from({ length: head.readInt16BE(0) }, () => {
    const { text, end } = textAt(head, at);
    at = end + COLUMN_BYTES;
    return text;
  });
  const rows = messages.slice(start).filter(({ type }) => type === 'D');
  const valuesIn = ({ body }: Message) => {
    at = 2;
    return columns.map(() => {
      const length = body.readInt32BE(at);
      at += 4 + Math.max(length, 0);
      return length < 0 ? null : body.toString('utf8', at - length, at);
    });
  };
  return { columns, rows: rows.map(valuesIn) };
}

/** The message of an error, with its line and the remedy where we know one. */
export function explain(error: Buffer, sql: string): string {
  const [message, position] = [errorField(error, 'M'), Number(errorField(error, 'P'))];
  const line =
    Array.from(sql)
      .slice(0, position)
      .filter((sign) => sign === '\n').length + 1;
  const place = position > 0 && sql.includes('\n') ? ` (line ${line})` : '';
  return `${message}${place}${limitAdvice(message) ?? ''}`;
}
