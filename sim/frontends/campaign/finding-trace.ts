/** The trace of a finding. A worker knows only its batch, so the campaign adds how rare it is. */
import { withSearch } from '../../trace/index.ts';
import type { Finding } from './findings.ts';
import type { Summary } from './summary.ts';

/** `stored` is the trace in the journal, in base64. */
export function traceOf({ job, failures }: Finding, stored: string, summary: Summary): Uint8Array {
  const runs = Math.ceil((summary.scenarios.get(job.file)?.runs ?? 0) / failures);
  return withSearch(
    Buffer.from(stored, 'base64'),
    (search) => search && { ...search, runs: Math.max(runs, search.runs) },
  );
}
