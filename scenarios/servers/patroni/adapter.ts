/** A set in a table of Postgres. A client looks for a primary, and tries its own host first. */
import { Client } from 'pg';
import type { SetAdapter } from 'schism';

async function primaryAmong(hosts: Iterable<string>): Promise<Client> {
  let failure: unknown;
  for (const host of hosts) {
    const client = new Client({ host, user: 'postgres', connectionTimeoutMillis: 1000 });
    // The next query reports a broken connection.
    client.on('error', () => {});
    try {
      await client.connect();
      // A standby refuses this.
      await client.query('CREATE TABLE IF NOT EXISTS elements (element int)');
      return client;
    } catch (error) {
      failure = error;
      void client.end();
    }
  }
  throw failure;
}

const connect: SetAdapter = async (host, hosts) => {
  const client = await primaryAmong(new Set([host, ...hosts]));
  return {
    add: ({ element }) => client.query(`INSERT INTO elements VALUES (${element})`),
    async read() {
      const { rows } = await client.query<{ element: number }>('SELECT element FROM elements');
      return rows.map(({ element }) => element);
    },
    close: () => client.end(),
  };
};

export default connect;
