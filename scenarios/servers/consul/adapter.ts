/** Registers in Consul's key-value store, through its HTTP API. */
import { NoEffect, type RegisterAdapter } from 'schism';

const connect: RegisterAdapter = (host) => {
  const store = `http://${host}:8500/v1/kv`;

  async function get(key: number) {
    const response = await fetch(`${store}/${key}?consistent&raw`);
    const text = await response.text();
    if (response.status === 404) return null;
    if (!response.ok) throw new NoEffect(text);
    return { value: Number(text), index: response.headers.get('x-consul-index') };
  }

  async function put(path: string, value: number): Promise<boolean> {
    const response = await fetch(`${store}/${path}`, { method: 'PUT', body: String(value) });
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) === true;
  }

  return {
    read: async ({ key }) => (await get(key))?.value ?? null,
    write: ({ key, value }) => put(`${key}`, value),
    async cas({ key, from, to }) {
      const entry = await get(key);
      return entry?.value === from && put(`${key}?cas=${entry.index}`, to);
    },
  };
};

export default connect;
