/** Registers in etcd, through its JSON gateway. With READS=serializable, a member reads alone. */
import type { RegisterAdapter } from 'schism';

interface Reply {
  readonly kvs?: readonly { readonly value: string }[];
  readonly succeeded?: boolean;
}

const serializable = process.env['READS'] === 'serializable';
const encode = (value: number): string => btoa(String(value));

const connect: RegisterAdapter = (host) => {
  async function post(path: string, request: object): Promise<Reply> {
    const body = JSON.stringify(request);
    const response = await fetch(`http://${host}:2379/v3/${path}`, { method: 'POST', body });
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Reply;
  }
  return {
    async read({ key }) {
      const { kvs = [] } = await post('kv/range', { key: encode(key), serializable });
      return kvs[0] === undefined ? null : Number(atob(kvs[0].value));
    },
    write: ({ key, value }) => post('kv/put', { key: encode(key), value: encode(value) }),
    async cas({ key, from, to }) {
      const compare = [{ key: encode(key), target: 'VALUE', value: encode(from) }];
      const success = [{ requestPut: { key: encode(key), value: encode(to) } }];
      return (await post('kv/txn', { compare, success })).succeeded === true;
    },
  };
};

export default connect;
