/** A set with one variable of Nomad for each element, through its HTTP API. */
import type { SetAdapter } from 'schism';

const connect: SetAdapter = (host) => {
  async function call(path: string, request?: RequestInit): Promise<unknown> {
    const response = await fetch(`http://${host}:4646/v1/${path}`, request);
    if (!response.ok) throw new Error(await response.text());
    return response.json();
  }

  return {
    add: ({ element }) => call(`var/${element}`, { method: 'PUT', body: '{"Items":{"in":"yes"}}' }),
    async read() {
      const variables = (await call('vars')) as { Path: string }[];
      return variables.map(({ Path }) => Number(Path));
    },
  };
};

export default connect;
