/** The registers of server.py. */
import type { RegisterAdapter } from 'schism';

const connect: RegisterAdapter = (host) => {
  async function call<Result>(path: string): Promise<Result> {
    const response = await fetch(`http://${host}:21380/${path}`, { method: 'POST' });
    if (!response.ok) throw new Error(await response.text());
    return (await response.json()) as Result;
  }

  return {
    read: ({ key }) => call<number | null>(`read/${key}`),
    write: ({ key, value }) => call(`write/${key}/${value}`),
    cas: ({ key, from, to }) => call<boolean>(`cas/${key}/${from}/${to}`),
  };
};

export default connect;
