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
    discard(openOutput(where, inputs));
    return { publish: (text) => writeWhole(where, text), close() {} };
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

export function metricsText({ summary, load }: Coordinator, rate: number, fresh: number): string {
  const { total, findings, lost, now, manifest } = summary;
  const unexpected = findings.all.filter(({ isExpected }) => !isExpected);
  const rows = [
    ['runs_total', 'Runs completed.', total.runs],
    ['events_total', 'Events of all runs.', total.events],
    ['failing_runs_total', 'Runs that violated an invariant.', total.failures],
    ['lost_jobs_total', 'Jobs that were abandoned.', lost.length],
    ['runs_per_second', 'Runs per second over the last ten seconds.', rate],
    ['states', 'Distinct abstract states in which runs ended.', now.states],
    ['findings', 'Findings that no scenario expects.', unexpected.length],
    ['new_findings', 'Unexpected findings that earlier campaigns did not have.', fresh],
    ['workers', 'Worker processes on all machines.', load.workers],
    ['open_jobs', 'Jobs that are queued or running.', load.openJobs],
    ['lag_seconds', 'The age of the oldest open job.', Math.round(load.lagMs) / 1000],
  ] as const;
  return exposition(
    rows.map(([name, help, value]): Family => ({
      name: `schism_campaign_${name}`,
      type: name.endsWith('_total') ? 'counter' : 'gauge',
      help,
      samples: [{ labels: { campaign: manifest.id }, value }],
    })),
  );
}
