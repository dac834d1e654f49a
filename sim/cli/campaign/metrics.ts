/** Publishes a running campaign's Prometheus metrics, over HTTP or in a file. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { Coordinator } from '../../frontends/campaign/index.ts';
import { exposition, type Family } from '../../trace/metrics/index.ts';
import { codeOf, discard, openOutput, UsageError, writeWhole } from '../terminal/index.ts';
import { wholeNumber } from '../input/index.ts';

export interface MetricsOutlet {
  publish(text: string): void;
  close(): void;
}

/** A port without a host listens on loopback. */
export async function openMetrics(
  where: string,
  inputs: readonly string[],
): Promise<MetricsOutlet> {
  const [, host = '127.0.0.1', port] = /^(?:\[?([^/\\\]]+)\]?:|:)?(\d+)$/.exec(where) ?? [];
  if (port === undefined) {
    discard(openOutput(where, 'file of metrics', inputs));
    return { publish: (text) => writeWhole(where, 'file of metrics', text), close() {} };
  }
  let latest = '';
  const server = createServer((_request, response) => {
    response.setHeader('Content-Type', 'text/plain; version=0.0.4; charset=utf-8').end(latest);
  });
  server.listen(wholeNumber('--metrics', port, 65_535), host);
  await once(server, 'listening').catch((error: unknown) => {
    throw new UsageError(`--metrics: cannot listen on ${host}:${port}: ${codeOf(error)}`);
  });
  return {
    publish: (text) => void (latest = text),
    close: () => server.close().closeAllConnections(),
  };
}

const HELP = {
  runs_total: 'Runs completed.',
  events_total: 'Events of all runs.',
  failing_runs_total: 'Runs that violated an invariant.',
  lost_jobs_total: 'Jobs that were abandoned.',
  runs_per_second: 'Runs per second over the last ten seconds.',
  states: 'Distinct abstract states in which runs ended.',
  findings: 'Findings that no scenario expects.',
  new_findings: 'Unexpected findings that earlier campaigns did not have.',
  workers: 'Worker processes on all machines.',
  open_jobs: 'Jobs that are queued or running.',
  lag_seconds: 'The age of the oldest open job.',
};

type Metric = keyof typeof HELP;

export const METRICS = Object.keys(HELP) as readonly Metric[];

export function familyOf(metric: Metric): Pick<Family, 'name' | 'type' | 'help'> {
  const type = metric.endsWith('_total') ? 'counter' : 'gauge';
  return { name: `schism_campaign_${metric}`, type, help: HELP[metric] };
}

export function metricsText({ summary, load }: Coordinator, rate: number, fresh: number): string {
  const { total, findings, lost, now, manifest } = summary;
  const unexpected = findings.all.filter(({ isExpected }) => !isExpected);
  const values: Record<Metric, number> = {
    runs_total: total.runs,
    events_total: total.events,
    failing_runs_total: total.failures,
    lost_jobs_total: lost.length,
    runs_per_second: rate,
    states: now.states,
    findings: unexpected.length,
    new_findings: fresh,
    workers: load.workers,
    open_jobs: load.openJobs,
    lag_seconds: Math.round(load.lagMs) / 1000,
  };
  return exposition(
    METRICS.map((metric): Family => ({
      ...familyOf(metric),
      samples: [{ labels: { campaign: manifest.id }, value: values[metric] }],
    })),
  );
}
