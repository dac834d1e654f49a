/** `play.ts folder service` runs a service with the seeds 7, 8 and 7, and prints JSON. */
import { join } from 'node:path';
import { runFile, type Told } from '../../programs/run-programs.ts';
import { services } from './services.ts';

const [folder = '', name = ''] = process.argv.slice(2);
const [cwd] = name.split(',');
const env = { DATABASE_URL: 'postgres://postgres:postgres@postgres/postgres' };
const schema = cwd === 'next' ? 'create table users (email text, hash text)' : '';
const scenario = JSON.stringify({
  name: 'a user signs up and logs in',
  programs: {
    postgres: { run: 'postgres', options: { schema } },
    ...(cwd === 'nest' && { redis: { run: 'redis' } }),
    api: { run: services[name], cwd: `./${cwd}`, env },
    client: { run: './client.mjs' },
  },
  duration: '6s',
});
const runs: Told[] = [];
for (const seed of ['7', '8', '7']) {
  runs.push(await runFile(scenario, join(folder, 'test.yaml'), seed));
}
process.stdout.write(JSON.stringify(runs));
