/** Lists the regression traces from their summary files. Decoding all traces would take seconds. */
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { mutants } from '../../load/registry/index.ts';
import { count } from '../../report/story/index.ts';

/** What `<protocol>/<mutant>.json` holds. The bug itself is described by its mutant. */
export interface TraceSummary {
  readonly invariant: string;
  readonly events: number;
  readonly nodes: number;
}

/** In the order of the mutants. */
export function tracesIn(folder: string) {
  return mutants().flatMap(({ id, protocol, description, sources, remark }) => {
    const stem = join(folder, protocol, id);
    if (!existsSync(`${stem}.json`)) return [];
    const summary = JSON.parse(readFileSync(`${stem}.json`, 'utf8')) as TraceSummary;
    const { invariant, events, nodes } = summary;
    const size = `${count(events, 'event')} on ${count(nodes, 'node')}`;
    const text = `${description} It violates ${invariant} in ${size}.`;
    return [{ name: id, text, protocol, file: `${stem}.msgpack`, ...summary, sources, remark }];
  });
}
