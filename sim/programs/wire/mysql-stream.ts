/** MySQL: each statement with its parameters, and its rows or its error. Logins are never shown. */
import {
  CLIENT,
  Fields,
  isComplete,
  packetsIn,
  resultOf,
} from '../stand-ins/real/mysql-protocol.ts';
import type { Column, Result } from '../stand-ins/real/mysql-protocol.ts';
import { sqlAccess } from './access.ts';
import { cut, joined, LONGEST_BODY, type DecodedMessage } from './message.ts';

/** The server greets first: packet 0, protocol 10, and its version. */
export const opensMysql = (data: string): boolean =>
  data.startsWith('\0\0\0\n', 1) && /^\d+\.\d+\./.test(data.slice(5, 16));

const COM = { QUERY: 3, PREPARE: 0x16, EXECUTE: 0x17 };
/** Quit, the data of a long parameter, and the end of a prepared statement. */
const UNANSWERED = [1, 0x18, 0x19];
const [QUERY_ATTRIBUTES, ERROR, MOST_ROWS] = [1 << 27, 0xff, 10];
/** By the code of a type, the bytes of an integer. */
const INTEGERS: Readonly<Record<number, number>> = { 1: 1, 2: 2, 3: 4, 8: 8, 9: 4, 13: 2 };
const [FLOAT, DOUBLE, TIMES] = [4, 5, [7, 10, 11, 12]];

interface Prepared {
  readonly sql: string;
  readonly count: number;
  /** A client sends them only when they change. */
  types: readonly number[];
}

export class MysqlStream {
  private readonly unread: Record<'up' | 'down', Buffer> = { up: Buffer.of(), down: Buffer.of() };
  private flags: number | null = null;
  private readonly prepared = new Map<number, Prepared>();
  /** The commands that have no reply yet, the oldest first. */
  private readonly pending: Buffer[] = [];

  read(data: string, up: boolean): readonly DecodedMessage[] {
    if (((this.flags ?? 0) & (CLIENT.SSL | CLIENT.COMPRESS)) !== 0) return [];
    const side = up ? 'up' : 'down';
    this.unread[side] = Buffer.concat([this.unread[side], Buffer.from(data, 'latin1')]);
    if (!up) return this.reply();
    return packetsIn(this.unread.up).flatMap((packet) => {
      const isCommand = this.unread.up[3] === 0;
      this.unread.up = this.unread.up.subarray(4 + packet.length);
      this.flags ??= new Fields(packet).integer(4);
      if (!isCommand || UNANSWERED.includes(packet[0] ?? 1)) return [];
      if (this.pending.push(packet) === 1) this.unread.down = Buffer.of();
      return this.requestOf(packet);
    });
  }

  private requestOf(packet: Buffer): DecodedMessage {
    const hasAttributes = ((this.flags ?? 0) & QUERY_ATTRIBUTES) !== 0;
    if (packet[0] === COM.QUERY) return mysqlQuery(packet.toString('utf8', hasAttributes ? 3 : 1));
    const fields = new Fields(packet, 1);
    const statement = packet[0] === COM.EXECUTE && this.prepared.get(fields.integer(4));
    if (!statement) return mysqlQuery('');
    if (statement.count === 0) return mysqlQuery(statement.sql);
    fields.take(5);
    if (hasAttributes) fields.number();
    const nulls = fields.take(Math.ceil(statement.count / 8));
    if (fields.integer(1) === 1) {
      statement.types = Array.from({ length: statement.count }, () => {
        const type = fields.integer(2) & 0xff;
        if (hasAttributes) fields.bytes();
        return type;
      });
    }
    return mysqlQuery(statement.sql, binaryValues(fields, statement.types, nulls, 0));
  }

  private reply(): DecodedMessage[] {
    const [[command], bytes] = [this.pending, this.unread.down];
    const [first] = packetsIn(bytes);
    if (command === undefined) this.unread.down = Buffer.of();
    if (command === undefined || first === undefined) return [];
    const hasRows = command[0] === COM.QUERY || command[0] === COM.EXECUTE;
    const hasFirstEof = ((this.flags ?? 0) & CLIENT.DEPRECATE_EOF) === 0;
    if (hasRows && !isComplete(bytes, 0, hasFirstEof)) return [];
    this.pending.shift();
    this.unread.down = Buffer.of();
    if (command[0] === COM.PREPARE && first[0] !== ERROR) {
      const [id, count] = [new Fields(first, 1).integer(4), new Fields(first, 7).integer(2)];
      this.prepared.set(id, { sql: sqlText(command.toString('utf8', 1)), count, types: [] });
    }
    const readRow = command[0] === COM.EXECUTE ? binaryRow : undefined;
    const result = hasRows || first[0] === ERROR ? resultOf(bytes, 0, hasFirstEof, readRow) : null;
    const isError = result !== null && 'error' in result;
    return [{ name: 'Reply', words: '', text: () => resultText(result), part: 'answer', isError }];
  }
}

/** `sql` is empty for a command that runs no statement. */
export function mysqlQuery(sql: string, values: readonly unknown[] = []): DecodedMessage {
  const text = () => joined(sqlText(sql), values.length === 0 ? '' : jsonOf(values));
  const numbered = () => sql.split('?').reduce((all, part, i) => `${all}$${i}${part}`);
  const access = () => sqlAccess(numbered(), values.map(String));
  return { name: 'Query', words: '', text, part: 'ask', isRoutine: sql === '', access };
}

const sqlText = (sql: string) => cut(sql.replaceAll(/\s+/g, ' ').trim(), LONGEST_BODY);
const jsonOf = (value: unknown) => cut(JSON.stringify(value), LONGEST_BODY);

function resultText(result: Result | null): string {
  if (result === null) return 'OK';
  if ('error' in result) return `ERROR ${sqlText(result.error)}`;
  const { rows, changed } = result;
  if (changed !== undefined) return changed === 0 ? 'OK' : `OK, ${changed} changed`;
  const more = rows.length > MOST_ROWS ? `and ${rows.length - MOST_ROWS} more` : '';
  return rows.length === 0 ? 'no rows' : joined(...rows.slice(0, MOST_ROWS).map(jsonOf), more);
}

/** The bits for null begin at the third. */
function binaryRow(packet: Buffer, columns: readonly Column[]): unknown[] {
  const [fields, types] = [new Fields(packet, 1), columns.map(({ type }) => type)];
  return binaryValues(fields, types, fields.take(Math.ceil((types.length + 2) / 8)), 2);
}

function binaryValues(fields: Fields, types: readonly number[], nulls: Buffer, firstBit: number) {
  return types.map((type, i) => {
    const bit = firstBit + i;
    if ((((nulls[bit >> 3] ?? 0) >> (bit & 7)) & 1) === 1) return null;
    const size = INTEGERS[type] ?? (type === FLOAT ? 4 : type === DOUBLE ? 8 : 0);
    if (size === 0)
      return TIMES.includes(type) ? fields.bytes() && '(time)' : String(fields.bytes());
    const bytes = Buffer.concat([fields.take(size)], 8);
    if (type === FLOAT || type === DOUBLE)
      return size === 4 ? bytes.readFloatLE() : bytes.readDoubleLE();
    return Number(BigInt.asIntN(8 * size, bytes.readBigUInt64LE()));
  });
}
