/** The puts with which a check of progress asks for a decision. */
import type { RequestFault } from './fault.ts';

const PROBE_KEY = 'progress';

export function isProbe({ command }: RequestFault): boolean {
  return command.type === 'put' && command['key'] === PROBE_KEY;
}

/** The put with this number, counted from 1. */
export function probe(value: number): RequestFault {
  return { kind: 'request', node: '{leader}', command: { type: 'put', key: PROBE_KEY, value } };
}
