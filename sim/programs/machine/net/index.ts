/** TCP connections, ports and names. */
export { CONNECT_MS, Connection, connectionKey, highestCount, WINDOW } from './connection.ts';
export { receiverOf, resetFor, synIn } from './connection.ts';
export { SEGMENT } from './inbox.ts';
export type { Alarm, Entry, Host, InboxTask } from './inbox.ts';
export { lookupFails } from './names.ts';
export { bindable, isLoopback, lookUp, loopbackFor, ownAddress, ownerOf } from './names.ts';
export { routeTo, sourceOf, type Site } from './names.ts';
export { ANY, ANY_4, ANY_6, findListener, listens, overlap, portKey } from './ports.ts';
