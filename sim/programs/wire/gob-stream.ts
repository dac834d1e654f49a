/** A connection of gob values. In Go's net/rpc, a header precedes each argument and reply. */
import { Cursor, Incomplete } from './cursor.ts';
import { GobReader } from './gob.ts';
import { cut, joined, notice, type DecodedMessage } from './message.ts';
import { payloadText, type BinaryText } from './payload.ts';
import { valueText } from './value-text.ts';

/** What `rpc.DialHTTP` and its server exchange first. */
const GREETING = /^(?:CONNECT \S+ HTTP\/1\.0|HTTP\/1\.0 200 Connected to Go RPC)\n\n/;

export function opensGob(data: string): boolean {
  const reader = new GobReader();
  try {
    reader.read(new Cursor(data));
  } catch (error) {
    if (!(error instanceof Incomplete)) return GREETING.test(data);
  }
  return reader.hasDefinitions;
}

const newSide = () => ({ reader: new GobReader(), rest: '', isLost: false });

export class GobStream {
  private readonly sides = { up: newSide(), down: newSide() };

  read(data: string, up: boolean, binaryText?: BinaryText): readonly DecodedMessage[] {
    const side = up ? this.sides.up : this.sides.down;
    if (side.isLost) return notice(payloadText(data, binaryText));
    const bytes = (side.rest + data).replace(GREETING, '');
    const input = new Cursor(bytes);
    const texts: string[] = [];
    let end = 0;
    try {
      for (; input.left > 0; end = input.at) texts.push(messageText(side.reader, input));
    } catch (error) {
      side.isLost = !(error instanceof Incomplete);
    }
    side.rest = bytes.slice(end);
    if (side.isLost) texts.push(payloadText(side.rest));
    const described = binaryText?.(data);
    // Replies come in any order, so they are not paired with requests.
    return (described ? [described] : texts).flatMap(notice);
  }
}

function messageText(reader: GobReader, input: Cursor): string {
  const first = reader.read(input);
  const { ServiceMethod: method, Seq: id, Error: error } = Object(first) as Record<string, unknown>;
  if (typeof method !== 'string' || id === undefined) return valueText(first);
  const body = reader.read(input);
  const name = valueText(cut(method, 80));
  return joined(error === undefined ? '' : 'reply to', name, valueText(error ? { error } : body));
}
