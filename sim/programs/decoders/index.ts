/** What a text on a connection says, by the protocols that people know best. */
export { shortText, type DecodedMessage } from './message.ts';
export { StreamDecoder } from './stream.ts';
