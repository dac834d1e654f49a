/** Decodes the data on a connection, for the most common wire protocols. */
export { cut, shortText, type DecodedMessage } from './message.ts';
export { payloadText, type BinaryText } from './payload.ts';
export { StreamDecoder } from './stream.ts';
export { describePart, nameOfPart, type Item } from './parts.ts';
