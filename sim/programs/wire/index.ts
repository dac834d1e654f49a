/** Decodes the data on a connection, for the most common wire protocols. */
export { sqlAction, type Access } from './access.ts';
export { headerOf, headOf, NEW_HTTP, parseHttp, type Head, type HttpState } from './http.ts';
export { cut, shortText, textOf, type DecodedMessage } from './message.ts';
export { payloadText, type BinaryText } from './payload.ts';
export { StreamDecoder } from './stream.ts';
export { describePart, isWrite, nameOfPart, type Item } from './parts.ts';
