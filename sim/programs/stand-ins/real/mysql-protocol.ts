/** As much of MySQL's protocol as a probe, `finally` and a story need. */

type Row = Record<string, unknown>;
export type Result =
  | { readonly rows: Row[]; readonly changed?: number }
  | { readonly error: string };

const [OK, NULL, EOF, ERROR] = [0, 0xfb, 0xfe, 0xff];
// prettier-ignore
export const CLIENT = {
  WITH_DB: 8, COMPRESS: 0x20, PROTOCOL_41: 0x200, SSL: 0x800, SECURE: 0x8000, PLUGIN_AUTH: 0x8_0000,
  DEPRECATE_EOF: 0x100_0000,
};
const [UTF8MB4, BINARY, HEADER, LONGEST_PACKET] = [45, 63, 4, 0xff_ffff];
/** The codes of column types. */
const TYPES = { number: [1, 2, 3, 4, 5, 8, 9, 13], time: [7, 10, 12], json: 245, decimal: 246 };

export function packetOf(sequence: number, payload: Buffer): Buffer {
  const header = Buffer.of(0, 0, 0, sequence);
  header.writeUIntLE(payload.length, 0, 3);
  return Buffer.concat([header, payload]);
}

/** The payloads of the complete packets. */
export function packetsIn(bytes: Buffer): Buffer[] {
  const packets: Buffer[] = [];
  for (let at = 0; at + HEADER <= bytes.length;) {
    const end = at + HEADER + bytes.readUIntLE(at, 3);
    if (end > bytes.length) break;
    packets.push(bytes.subarray(at + HEADER, end));
    at = end;
  }
  return packets;
}

/** Without a password it does not depend on the server's greeting, so it need not wait for that. */
export function login(user: string, plugin: string, database?: string): Buffer {
  const fixed = Buffer.alloc(32);
  const usual = CLIENT.PROTOCOL_41 | CLIENT.SECURE | CLIENT.PLUGIN_AUTH;
  fixed.writeUInt32LE(usual | (database === undefined ? 0 : CLIENT.WITH_DB));
  fixed.writeUInt32LE(1 << 24, 4);
  fixed[8] = UTF8MB4;
  const texts = [user, '', ...(database === undefined ? [] : [database]), plugin];
  return packetOf(1, Buffer.concat([fixed, Buffer.from(`${texts.join('\0')}\0`)]));
}

/** Reads the values of a packet that begin with their length. */
export class Fields {
  at: number;
  private readonly packet: Buffer;

  constructor(packet: Buffer, at = 0) {
    [this.packet, this.at] = [packet, at];
  }
  number(): number {
    const first = this.packet[this.at++] ?? 0;
    if (first <= NULL) return first;
    return this.integer([2, 3, 8][first - NULL - 1] ?? 0);
  }
  integer(size: number): number {
    return this.take(size).reduceRight((sum, byte) => sum * 256 + byte, 0);
  }
  bytes(): Buffer | null {
    const isNull = this.packet[this.at] === NULL;
    const length = this.number();
    return isNull ? null : this.take(length);
  }
  take(length: number): Buffer {
    return this.packet.subarray(this.at, (this.at += length));
  }
}

const isEnd = (packet: Buffer) => packet[0] === EOF && packet.length < LONGEST_PACKET;

/** The packets of the rows; null until they have ended. An EOF packet may also precede them. */
function rowPackets(packets: readonly Buffer[], hasFirstEof: boolean): Buffer[] | null {
  const rest = packets.slice(1 + new Fields(packets[0] as Buffer).number() + Number(hasFirstEof));
  const end = rest.findIndex((packet) => isEnd(packet) || packet[0] === ERROR);
  return end < 0 ? null : rest.slice(0, end);
}

/** `skipped`: the packets before the reply, such as the greeting. */
export function isComplete(reply: Buffer, skipped = 0, hasFirstEof = true): boolean {
  const packets = packetsIn(reply);
  if (packets.some((packet) => packet[0] === ERROR)) return true;
  const first = packets[skipped];
  if (first === undefined) return false;
  return first[0] === OK || rowPackets(packets.slice(skipped), hasFirstEof) !== null;
}

export interface Column {
  readonly name: string;
  readonly type: number;
  readonly isBinary: boolean;
}

/** Rows have the text format, unless `readRow` says otherwise. */
export function resultOf(
  reply: Buffer,
  skipped = 0,
  hasFirstEof = true,
  readRow = textRow,
): Result {
  const error = packetsIn(reply).find((packet) => packet[0] === ERROR);
  if (error !== undefined) return { error: error.toString('utf8', 3).replace(/^#\w{5}/, '') };
  const packets = packetsIn(reply).slice(skipped);
  const [first = Buffer.of(OK)] = packets;
  if (first[0] === OK) return { rows: [], changed: new Fields(first, 1).number() };
  const columns = packets.slice(1, 1 + new Fields(first).number()).map((packet): Column => {
    const fields = new Fields(packet);
    const name = String(Array.from({ length: 5 }, () => fields.bytes()).at(-1));
    // The last twelve bytes have a fixed layout.
    return { name, type: packet.at(-6) ?? 0, isBinary: packet.at(-12) === BINARY };
  });
  const rowOf = (values: unknown[]) =>
    Object.fromEntries(columns.map(({ name }, i) => [name, values[i]]));
  return {
    rows: (rowPackets(packets, hasFirstEof) ?? []).map((row) => rowOf(readRow(row, columns))),
  };
}

function textRow(packet: Buffer, columns: readonly Column[]): unknown[] {
  const fields = new Fields(packet);
  return columns.map((column) => valueOf(fields.bytes(), column));
}

/** The types that the package mysql2 returns. */
function valueOf(bytes: Buffer | null, { type, isBinary }: Column): unknown {
  if (bytes === null) return null;
  const text = bytes.toString();
  if (TYPES.number.includes(type)) return Number(text);
  if (TYPES.time.includes(type)) return new Date(`${text.replace(' ', 'T')}Z`);
  if (type === TYPES.json) return jsonIn(text);
  return isBinary && type > TYPES.decimal ? bytes : text;
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}

function literalOf(value: unknown): string {
  if (value === null || value === undefined) return 'NULL';
  if (Array.isArray(value)) return value.map(literalOf).join(', ');
  if (value instanceof Uint8Array) return `X'${Buffer.from(value).toString('hex')}'`;
  if (value instanceof Date) return `'${value.toISOString().slice(0, -1).replace('T', ' ')}'`;
  if (typeof value === 'string') return `'${value.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`;
  return typeof value === 'bigint'
    ? String(value)
    : typeof value === 'object'
      ? literalOf(JSON.stringify(value))
      : JSON.stringify(value);
}

/** Replaces each `?` outside quotes. */
export function withParameters(sql: string, parameters: readonly unknown[]): string {
  const left = [...parameters];
  return sql.replaceAll(/'(?:\\.|[^'\\])*'|"(?:\\.|[^"\\])*"|`[^`]*`|\?/gs, (found) =>
    found === '?' && left.length > 0 ? literalOf(left.shift()) : found,
  );
}
