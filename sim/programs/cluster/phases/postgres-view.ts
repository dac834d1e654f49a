/** `query` for `finally`: the wire protocol of Postgres, with values as node-postgres has them. */
import types from 'pg-types';
import { decode, encode, errorField, int32, textAt } from '../../stand-ins/host.ts';
import { QuestionError } from './ask.ts';

export interface PostgresView {
  /** The rows of one statement. `database`: by default the one that a program opened last. */
  readonly query: <Row = Record<string, unknown>>(
    sql: string,
    parameters?: readonly unknown[],
    options?: { readonly database?: string },
  ) => Promise<Row[]>;
}

const int16 = (value: number) => Buffer.of(value >> 8, value & 255);

export function postgresView(ask: (name: string, ...given: string[]) => unknown): PostgresView {
  return {
    async query<Row>(sql: string, parameters: readonly unknown[] = [], { database = '' } = {}) {
      const values = parameters.flatMap((value) => {
        const bytes = value === null || value === undefined ? null : Buffer.from(textOf(value));
        return bytes === null ? [int32(-1)] : [int32(bytes.length), bytes];
      });
      const request = Buffer.concat([
        encode('P', '', sql, int16(0)),
        encode('B', '', '', int16(0), int16(parameters.length), ...values, int16(0)),
        encode('D', 'P'),
        encode('E', '', int32(0)),
        encode('S'),
      ]);
      const reply = ask('query', request.toString('latin1'), database) as string;
      return rowsIn(Buffer.from(reply, 'latin1'), sql) as Row[];
    },
  };
}

function textOf(value: unknown): string {
  if (typeof value !== 'object' || value === null) return String(value);
  if (ArrayBuffer.isView(value)) return `\\x${Buffer.from(value as Uint8Array).toString('hex')}`;
  if ('toISOString' in value) return (value as Date).toISOString();
  if (!Array.isArray(value)) return JSON.stringify(value);
  const items = value.map((one: unknown) => {
    if (one === null || one === undefined) return 'NULL';
    return Array.isArray(one) ? textOf(one) : `"${textOf(one).replaceAll(/["\\]/g, '\\$&')}"`;
  });
  return `{${items.join(',')}}`;
}

type Column = readonly [name: string, parse: (text: string) => unknown];

function rowsIn(reply: Buffer, sql: string): object[] {
  const rows: object[] = [];
  let columns: readonly Column[] = [];
  for (const { type, body } of decode(reply).messages) {
    if (type === 'E') throw new QuestionError(`${errorField(body, 'M')}, in: ${sql}`);
    if (type === 'T') columns = columnsIn(body);
    if (type !== 'D') continue;
    let at = 2;
    const fields = columns.map(([name, parse]) => {
      const length = body.readInt32BE(at);
      at += 4 + Math.max(length, 0);
      return [name, length < 0 ? null : parse(body.toString('utf8', at - length, at))] as const;
    });
    rows.push(Object.fromEntries(fields));
  }
  return rows;
}

/** After its name a column has 18 bytes, of which the seventh begins the id of its type. */
function columnsIn(body: Buffer): Column[] {
  let at = 2;
  return Array.from({ length: body.readInt16BE(0) }, () => {
    const { text, end } = textAt(body, at);
    at = end + 18;
    return [text, types.getTypeParser(body.readUInt32BE(end + 6)) as Column[1]];
  });
}
