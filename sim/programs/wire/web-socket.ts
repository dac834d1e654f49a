/** Frames of WebSocket (RFC 6455), by opcode and content. */
import { bytesText, joined, numberAt, shortText } from './message.ts';
import type { DecodedMessage } from './message.ts';
import { payloadText, type BinaryText } from './payload.ts';

const opcodes: Readonly<Record<number, string>> = {
  0: 'continuation',
  1: 'text',
  2: 'binary',
  8: 'close',
  9: 'ping',
  10: 'pong',
};

export function readWebSocket(
  data: string,
  up: boolean,
  most: number,
  binaryText?: BinaryText,
): DecodedMessage[] | null {
  const all: DecodedMessage[] = [];
  let place = 0;
  while (place < data.length) {
    const frame = frameAt(data, place, up);
    if (frame === null) return null;
    const { opcode, length, next } = frame;
    const name = opcodes[opcode] as string;
    const words = bytesText(length);
    const isCompressed = (data.charCodeAt(place) & 0x40) !== 0;
    const text = () =>
      isCompressed
        ? `WebSocket ${name} (${words}, compressed)`
        : frameText(name, payloadOf(data, next - length, next, up), binaryText);
    if (all.length < most) {
      all.push({ name, words, text, part: 'notice', isRoutine: opcode === 0 || opcode > 8 });
    }
    place = next;
  }
  return place === data.length && all.length > 0 ? all : null;
}

function frameText(name: string, payload: string, binaryText?: BinaryText): string {
  if (name === 'close' && payload.length >= 2) {
    return joined(`WebSocket close ${numberAt(payload, 0, 2)}`, shortText(payload.slice(2), 60));
  }
  return joined('WebSocket', name === 'text' ? '' : name, payloadText(payload, binaryText));
}

/** A client masks its payload with the four bytes before it. */
function payloadOf(data: string, start: number, end: number, isMasked: boolean): string {
  if (!isMasked) return data.slice(start, end);
  const bytes = Buffer.from(data.slice(start, end), 'latin1');
  const plain = bytes.map((byte, i) => byte ^ data.charCodeAt(start - 4 + (i % 4)));
  return Buffer.from(plain).toString('latin1');
}

function frameAt(data: string, place: number, up: boolean) {
  const first = data.charCodeAt(place);
  const second = data.charCodeAt(place + 1);
  const opcode = first & 15;
  // Only a client masks its frames. The first reserved bit marks compression, and is allowed.
  if (!(opcode in opcodes) || (first & 0x30) !== 0 || second >= 128 !== up) return null;
  const short = second & 127;
  const extra = short === 126 ? 2 : short === 127 ? 8 : 0;
  const length = extra === 0 ? short : numberAt(data, place + 2, extra);
  const next = place + 2 + extra + (up ? 4 : 0) + length;
  return next <= data.length ? { opcode, length, next } : null;
}
