/** Decodes binary HTTP/2 for a story: one line for each request and each response, as of gRPC. */
import { FieldReader } from '../node/inside/http2/hpack.ts';
import { httpAccess } from './access.ts';
import { cut, joined, LONGEST_BODY, numberAt, textOf, type DecodedMessage } from './message.ts';
import { documentText, type BinaryText } from './payload.ts';

export const PREFACE = 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n';
const [DATA, HEADERS, RST_STREAM, HEAD] = [0, 1, 3, 9];
const DEEPEST = 8;

export const opensHttp2 = (data: string): boolean => data.startsWith(PREFACE.slice(0, 10));

const newSide = (skip: number) => ({
  skip,
  rest: '',
  fields: new FieldReader(),
  begun: new Map<number, string>(),
});

/** A message of gRPC may span frames. Returns nothing until the length in its prefix has come. */
function wholeMessage(begun: Map<number, string>, id: number, frame: string): string {
  const bytes = (begun.get(id) ?? '') + frame;
  begun.delete(id);
  if (bytes === '' || bytes.length >= 5 + numberAt(bytes, 1, 4)) return bytes;
  begun.set(id, bytes);
  return '';
}

export class Http2Stream {
  private readonly sides = { up: newSide(PREFACE.length), down: newSide(0) };
  /** By stream, the path of a request; with `grpc`, its body is in Protocol Buffers. */
  private readonly calls = new Map<
    number,
    Readonly<{ method: string; path: string; isGrpc: boolean }>
  >();

  read(data: string, up: boolean, binaryText?: BinaryText): readonly DecodedMessage[] {
    const side = up ? this.sides.up : this.sides.down;
    side.rest += data.slice(side.skip);
    side.skip = Math.max(0, side.skip - data.length);
    const messages: DecodedMessage[] = [];
    for (let end; side.rest.length >= (end = HEAD + numberAt(side.rest, 0, 3));) {
      const [type, id] = [side.rest.charCodeAt(3), numberAt(side.rest, 5, 4)];
      const frame = side.rest.slice(HEAD, end);
      const isMessage = type === DATA && this.calls.get(id)?.isGrpc === true;
      const body = isMessage ? wholeMessage(side.begun, id, frame) : frame;
      side.rest = side.rest.slice(end);
      const what =
        type === HEADERS
          ? this.headers(id, side.fields, body)
          : this.body(type, id, body, binaryText);
      if (what === '') continue;
      const { method = '', path = '', isGrpc } = this.calls.get(id) ?? {};
      const shown = isGrpc ? path.replace(/.*\./, '') : path;
      const text = cut(joined(up ? '' : 'reply to', shown, what), LONGEST_BODY);
      const request = up && { access: () => httpAccess(method, path, body.slice(isGrpc ? 5 : 0)) };
      messages.push({ name: 'Data', words: text, text: () => text, part: 'notice', ...request });
    }
    return messages;
  }

  private headers(id: number, reader: FieldReader, block: string): string {
    let fields: ReadonlyMap<string, string>;
    try {
      fields = new Map(reader.read(block).map(([name, value]) => [name, value]));
    } catch {
      // Padded and continued blocks are rare, and a program may write anything to a socket.
      return '';
    }
    const [path, status] = [fields.get(':path'), fields.get('grpc-status') ?? '0'];
    const isGrpc = fields.get('content-type')?.startsWith('application/grpc') === true;
    if (path !== undefined)
      this.calls.set(id, { isGrpc, path, method: fields.get(':method') ?? '' });
    if (status !== '0') return `status ${status} ${fields.get('grpc-message') ?? ''}`;
    return this.calls.get(id)?.isGrpc ? '' : (fields.get(':method') ?? fields.get(':status') ?? '');
  }

  private body(type: number, id: number, bytes: string, binaryText?: BinaryText): string {
    if (type === RST_STREAM) return numberAt(bytes, 0, 4) === 0 ? '' : 'is cancelled';
    if (type !== DATA || bytes === '') return '';
    const { isGrpc, path } = this.calls.get(id) ?? {};
    if (isGrpc !== true) return documentText(bytes, binaryText);
    const message = bytes.slice(5);
    return binaryText?.(message, path) ?? protobufText(message, 0) ?? documentText(message);
  }
}

/** Without the schema, fields have only numbers. Null if the bytes are not such a message. */
function protobufText(bytes: string, depth: number): string | null {
  let at = 0;
  const varint = () => {
    let [value, shift] = [0n, 0n];
    do value |= BigInt(bytes.charCodeAt(at) & 127) << shift;
    while (bytes.charCodeAt(at++) > 127 && (shift += 7n) < 70n);
    return value;
  };
  const fields: string[] = [];
  while (at < bytes.length) {
    const tag = Number(varint());
    const length = [0, 8, null, NaN, NaN, 4, NaN, NaN][tag % 8] ?? Number(varint());
    const number = tag % 8 === 0 ? String(varint()) : null;
    const inner = bytes.slice(at, (at += length));
    if (tag < 8 || !(at <= bytes.length)) return null;
    const text = /^[ -\xff]*$/.test(inner) ? textOf(inner) : null;
    const nested = text === null && depth < DEEPEST ? protobufText(inner, depth + 1) : null;
    const value =
      number ?? (text === null ? (nested ?? documentText(inner)) : JSON.stringify(text));
    // Random ids fill a line, and explain nothing.
    fields.push(`${Math.floor(tag / 8)}:${value.replace(/^\d{12,}(\d{4})$/, '…$1')}`);
  }
  return `{${fields.join(' ')}}`;
}
