/** Searches with kills that are too long for CI: a large Go server, and a supervised Postgres. */
import { readFileSync } from 'node:fs';
import { search } from '../../sim/pipeline/index.ts';
import { processorSeconds } from '../linux/meter.ts';
import { opened } from '../linux/servers.ts';
import { figure } from './table.ts';

const RUNS = 30;

/** `violates`: what the system's own manual leads one to expect. */
const CLUSTERS = {
  nomad: { name: 'nomad/cluster', isSynchronous: false, violates: null },
  patroni: { name: 'patroni/cluster', isSynchronous: false, violates: 'workload/set' },
  'patroni-strict': { name: 'patroni/cluster', isSynchronous: true, violates: null },
};

type Failover = keyof typeof CLUSTERS;

export function isFailover(name: string | undefined): name is Failover {
  return name !== undefined && Object.hasOwn(CLUSTERS, name);
}

export async function failoverBench(which: Failover, most: string | undefined): Promise<object> {
  const { name, isSynchronous, violates } = CLUSTERS[which];
  const text = readFileSync(`scenarios/servers/${name}.yaml`, 'utf8').replaceAll(
    /(?<=synchronous_mode\w*: )false/g,
    String(isSynchronous),
  );
  const before = processorSeconds();
  const spent = (): number => processorSeconds() - before;
  let runs = 0;
  const isWanted = (): boolean => {
    console.error(`run ${++runs}: ${figure(spent())} processor seconds`);
    return true;
  };
  const target = { subject: await opened(name, text), seed: '1' };
  const { found } = await search(target, { runs: Number(most ?? RUNS), isWanted });
  const { invariant = null, message = `no violation in ${runs} runs` } = found?.violation ?? {};
  if (invariant !== violates) throw new Error(`${which}: ${message}`);
  return { result: message, runs, runsPerProcessorMinute: (60 * runs) / spent() };
}
