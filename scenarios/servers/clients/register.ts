/** Reads one key through all members, and writes it through any. `operation` records the history. */
import { hostname } from 'node:os';
import { operation } from 'schism/observe';
import { member } from './etcd.ts';

const members = (process.env['MEMBERS'] ?? 'etcd-1,etcd-2,etcd-3').split(',').map(member);
const serializable = process.env['READS'] === 'serializable';
let writes = 0;

function write(): Promise<void> {
  const [etcd, value] = [
    members[Math.floor(members.length * Math.random())],
    `${hostname()}/${++writes}`,
  ];
  return operation('write', 'x', value, async () => void (await etcd?.put('x').value(value)));
}

const readAll = () =>
  members.map((etcd) =>
    operation('read', 'x', async () => {
      const { kvs } = await etcd.kv.range({ key: Buffer.from('x'), serializable });
      return kvs[0]?.value.toString() ?? null;
    }),
  );

async function round(): Promise<void> {
  // A write before the first read after a restart would hide the loss of an earlier write.
  await Promise.any(readAll());
  await write();
}

// The outcome of a request that fails is recorded as unknown.
setInterval(() => void round().catch(() => {}), 700);
