/** What makes Patroni's lost write independent of the host. The soak runs the real cluster. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';

interface Kill {
  readonly at: string;
  readonly for: string;
  readonly kill: string | readonly string[];
}

const textOf = (name: string): string =>
  readFileSync(`scenarios/servers/patroni/${name}.yaml`, 'utf8');
const seconds = (text: string): number => Number(text.replace(/s$/, ''));
const endOf = (kill: Kill): number => seconds(kill.at) + seconds(kill.for);

test('the timeline has the cluster of the search, except for the lag that it allows', () => {
  const timeline = parse(textOf('lost-write').replace(/ *maximum_lag_on_failover: \d+\r?\n/, ''));
  const cluster = parse(textOf('cluster'));
  expect([timeline.programs, timeline.workload]).toEqual([cluster.programs, cluster.workload]);
});

test('the primary writes alone, dies before its replicas return, and loses its lock', () => {
  const text = textOf('lost-write');
  const { faults, duration } = parse(text) as { faults: [Kill, Kill]; duration: string };
  const [replicas, primary] = faults;
  const lockSeconds = Number(/ttl: (\d+)/.exec(text)?.[1]);
  expect([replicas.kill, primary.kill]).toEqual([['db-2', 'db-3'], 'db-1']);
  expect(seconds(primary.at) - seconds(replicas.at)).toBeGreaterThanOrEqual(2);
  expect(endOf(replicas)).toBeGreaterThan(seconds(primary.at));
  expect(endOf(primary) - endOf(replicas)).toBeGreaterThan(3 * lockSeconds);
  expect(seconds(duration)).toBeGreaterThan(endOf(primary));
});
