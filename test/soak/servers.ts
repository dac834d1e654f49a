/** A campaign on each real server with its safe settings. Any violation is an alarm. */
import { readFileSync } from 'node:fs';
import { find } from '../../sim/pipeline/index.ts';
import { catalogue } from '../../sim/registry/index.ts';
import { openScenario } from '../../sim/run/index.ts';
import type { Soak } from './soak.ts';

const SAFE = [
  'etcd',
  'etcd-lock-fenced',
  'jetstream-replicated',
  'sentinel-wait',
  'mariadb-snapshot',
  'mongodb-majority',
];

/** A part is one minute of one scenario. Its alarm has the seed that repeats it. */
export const servers: Soak = {
  what: `minutes of search, shared by ${SAFE.join(', ')}`,
  amount: 60 * SAFE.length,
  parts: (amount) => amount,
  async run(index) {
    const file = `scenarios/servers/${SAFE[index % SAFE.length]}.yaml`;
    const command = `schism search ${file} --seed ${index}`;
    const opened = await openScenario(readFileSync(file, 'utf8'), file, catalogue);
    if (!opened.ok) return { done: 1, alarms: opened.problems.map(({ message }) => message) };
    const until = performance.now() + 60_000;
    const target = { subject: opened.open, seed: String(index) };
    const isOutOfTime = () => performance.now() > until;
    const alarm = await find(target, { runs: Infinity, isOutOfTime }).then(
      ({ totals }) => (totals.found === null ? null : 'finds a violation'),
      (error: unknown) => `is inconclusive: ${String(error)}`,
    );
    return { done: 1, alarms: alarm === null ? [] : [`${command} ${alarm}`] };
  },
};
