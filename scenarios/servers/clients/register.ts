/** Writes and reads one key through any member. `operation` records the history. */
import { operation } from 'schism/observe';
import { hostname } from 'node:os';
import { member } from './etcd.ts';

const serializable = process.env['READS'] === 'serializable';
let writes = 0;

async function request(): Promise<unknown> {
  const etcd = member(`etcd-${1 + Math.floor(3 * Math.random())}`);
  if (Math.random() < 0.4) {
    const value = `${hostname()}/${++writes}`;
    return operation('write', 'x', value, async () => void (await etcd.put('x').value(value)));
  }
  return operation('read', 'x', async () => {
    const { kvs } = await etcd.kv.range({ key: Buffer.from('x'), serializable });
    return kvs[0]?.value.toString() ?? null;
  });
}

// The outcome of a request that fails is recorded as unknown.
setInterval(() => void request().catch(() => {}), 400);
