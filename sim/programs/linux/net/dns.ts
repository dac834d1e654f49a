/** The name server of a node, at Docker's address. Every resolver finds it in /etc/resolv.conf. */
import { tcp } from '../../machine/index.ts';
import type { Network } from './network.ts';

export const NAME_SERVER = { host: '127.0.0.11', port: 53 };

const [HEADER_SIZE, LONGEST_LABEL] = [12, 63];
const TYPE = { A: 1, PTR: 12 };
const CODE = { OK: 0, SERVFAIL: 2, NXDOMAIN: 3 };
/** A response from an authority that also offers recursion. */
const [RESPONSE, WANTS_RECURSION] = [0x8480, 0x100];
/** With no more addresses than this, an answer has at most the 512 bytes of RFC 1035. */
const mostRecords = (questionEnd: number) => Math.floor((512 - questionEnd) / 16);

/** The response to a query of RFC 1035; null if that is malformed. */
export function answer(network: Network, query: Buffer): Buffer | null {
  const labels: string[] = [];
  let at = HEADER_SIZE;
  for (let length = query[at++]; length !== 0; length = query[at++]) {
    if (length === undefined || length > LONGEST_LABEL) return null;
    labels.push(query.toString('latin1', at, (at += length)));
  }
  if (at + 4 > query.length || query.readUInt16BE(4) !== 1) return null;
  const type = query.readUInt16BE(at);
  const found = recordsOf(network, labels.join('.'), type);
  const records = typeof found === 'number' ? [] : found.slice(0, mostRecords(at + 4));
  const head = Buffer.from(query.subarray(0, at + 4)).fill(0, 6, HEADER_SIZE);
  const code = typeof found === 'number' ? found : CODE.OK;
  head.writeUInt16BE(RESPONSE | (query.readUInt16BE(2) & WANTS_RECURSION) | code, 2);
  head.writeUInt16BE(records.length, 6);
  // The name of the question, the type, the class IN, and no time to live: a fault may change it.
  const before = [0xc0, HEADER_SIZE, 0, type, 0, 1, 0, 0, 0, 0, 0];
  return Buffer.concat([head, ...records.map((one) => Buffer.of(...before, one.length, ...one))]);
}

/** The data of each record, or the code of the failure. */
function recordsOf(network: Network, name: string, type: number): number[][] | number {
  const [, reversed] = /^((?:\d+\.){4})in-addr\.arpa$/i.exec(name) ?? [];
  if (reversed !== undefined) {
    if (tcp.lookupFails(network)) return CODE.SERVFAIL;
    const node = tcp.ownerOf(reversed.split('.').reverse().slice(1).join('.'), network);
    if (node === null) return CODE.NXDOMAIN;
    const labels = node.split('.').flatMap((label) => [label.length, ...Buffer.from(label)]);
    return type === TYPE.PTR ? [[...labels, 0]] : [];
  }
  const found = tcp.lookUp(name, network);
  if (found === 'EAI_AGAIN') return CODE.SERVFAIL;
  if (found === 'ENOTFOUND') {
    if (type === TYPE.A) network.world.lacksHost(name);
    return CODE.NXDOMAIN;
  }
  const addresses = type === TYPE.A ? found.filter((address) => !address.includes(':')) : [];
  return addresses.map((address) => address.split('.').map(Number));
}
