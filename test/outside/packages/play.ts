/** `play.ts folder cluster seed…` runs a cluster once for each seed, and prints JSON. */
import { join } from 'node:path';
import { runFile, type Told } from '../../programs/run-programs.ts';
import { clusters, type Cluster } from './clusters.ts';

const [folder = '', name = '', ...seeds] = process.argv.slice(2);
const { server, client, hasRedis, duration = '20s' } = clusters[name] as Cluster;
const services = hasRedis ? { redis: { run: 'redis' } } : {};
const scenario = JSON.stringify({
  name: 'a client gets its answers through a partition and a crash',
  programs: { ...services, server: { run: `./${server}` }, client: { run: `./${client}` } },
  duration,
  faults: [
    { at: '1s', partition: [['client'], ['server', ...Object.keys(services)]], for: '1s' },
    { at: '3500ms', crash: 'server', for: '500ms' },
  ],
});
const runs: Told[] = [];
for (const seed of seeds) runs.push(await runFile(scenario, join(folder, 'test.yaml'), seed));
process.stdout.write(JSON.stringify(runs));
