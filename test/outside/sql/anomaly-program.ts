/** Runs one script of an anomaly: `anomaly-program.ts P4 0 serializable`. */
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from 'pg';
import { observe } from '../../../sim/programs/node/observe.ts';
import { anomalies, Session } from './anomalies.ts';

const [name = '', side, level = ''] = process.argv.slice(2);
const client = new Client({ host: 'db', user: 'app' });
await client.connect();
const session = new Session(client, level);
observe({ isBusy: false, reads: null });
for (const sql of anomalies[name]?.scripts[Number(side)] ?? []) {
  await sleep(Math.random() ** 3 * 200);
  await session.run(sql);
  observe({ isBusy: true });
}
observe({ isBusy: false, reads: session.reads });
await client.end();
