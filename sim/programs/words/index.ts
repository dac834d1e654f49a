/** What a text on a connection says, by the protocols that people know best. */
export { shortText, type Saying } from './saying.ts';
export { StreamDecoder } from './stream.ts';
