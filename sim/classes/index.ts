/** Makes a protocol of an ordinary class. */
export { loadClass, type LoadClass } from './load.ts';
export type { CreateNode, Host, HostDisk, HostedNode, SimulatedHost } from './types.ts';
