/**
 * The content of a message as text. It stays long here, because only a story knows what is alike.
 */
import { jsonFrames, jsonMessageText, readJsonMessage } from '../../support/values/index.ts';
import { encodedText } from './encoded.ts';
import { bytesText, cut, LONGEST_BODY, textOf } from './message.ts';

/** Describes binary data, or returns null to leave it to `payloadText`. */
export type BinaryText = (bytes: string, grpcPath?: string) => string | null;

const MOST_BYTES = 64;
/** A body without a type is easier to recognize as the JSON that it is, while it is short. */
const SHORT_JSON = 40;

/** A datagram, a frame or a line: JSON as fields, other text as it is, binary data in hex. */
export function payloadText(bytes: string, binaryText?: BinaryText): string {
  const text = textOf(bytes);
  const described = text === null ? binaryText?.(bytes) : null;
  if (typeof described === 'string') return described;
  const frames = jsonFrames(bytes);
  if (frames?.rest === '')
    return cut(frames.messages.map(jsonMessageText).join(' | '), LONGEST_BODY);
  return text === null ? (encodedText(bytes) ?? hexText(bytes)) : cut(text, LONGEST_BODY);
}

/** The body of an HTTP message, or a value in a store. */
export function documentText(bytes: string, binaryText?: BinaryText): string {
  const text = textOf(bytes);
  if (text === null) return binaryText?.(bytes) ?? encodedText(bytes) ?? hexText(bytes);
  const message = readJsonMessage(text);
  const isKept = message === null || (message.type === '' && text.length <= SHORT_JSON);
  return cut(isKept ? text : jsonMessageText(message), LONGEST_BODY);
}

/** `6 bytes <01000000 0300>` */
function hexText(bytes: string): string {
  const hex = Buffer.from(bytes.slice(0, MOST_BYTES), 'latin1').toString('hex');
  const more = bytes.length > MOST_BYTES ? ' …' : '';
  return `${bytesText(bytes.length)} <${hex.replaceAll(/.{8}(?=.)/g, '$& ')}${more}>`;
}
