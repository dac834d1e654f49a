/** Writes a key through one member, and reads it through another. */
import type { ClientTools } from 'schism';
import { operation } from 'schism/observe';
import { member } from './etcd.ts';

let writes = 0;

export async function writeAndRead({ pick, id }: ClientTools, isSerializable: boolean) {
  const any = () => member(pick('etcd-1', 'etcd-2', 'etcd-3'));
  const value = `${id}/${++writes}`;
  const write = async () => void (await any().put('x').value(value));
  const read = async () => {
    const { kvs } = await any().kv.range({ key: Buffer.from('x'), serializable: isSerializable });
    return kvs[0]?.value.toString() ?? null;
  };
  // `operation` records the outcome of a request that fails as unknown.
  if (pick(true, false)) await operation('write', 'x', value, write).catch(() => {});
  await operation('read', 'x', read).catch(() => {});
}

export default (tools: ClientTools) => writeAndRead(tools, false);
