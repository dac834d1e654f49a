/** The summary of a passing run: the requests, errors and restarts of each program. */
import type { Exchange } from './exchange.ts';
import { count } from '../../report/story/index.ts';

/** Each list has one node index per occurrence. */
export interface Tally {
  readonly errorExits: number[];
  readonly restarts: number[];
}

/** `worker: sent 38 messages, 2 requests failed`, one line for each program. */
export function tallyLines(
  programs: readonly string[],
  exchanges: readonly Exchange[],
  { errorExits, restarts }: Tally,
): string[] {
  const sent = exchanges.filter(({ decoded }) => decoded.isRoutine !== true);
  const failed = exchanges.filter((one) => one.isRequest && one.hasFailed && one.line.text !== '');
  return [...new Set(programs)].map((program) => {
    const part = (nodes: readonly number[], text: (n: number) => string) => {
      const { length } = nodes.filter((node) => programs[node] === program);
      return length === 0 ? [] : [text(length)];
    };
    const parts = [
      ...part(
        sent.map(({ from }) => from),
        (n) => `${count(n, 'message')} sent`,
      ),
      ...part(
        sent.map(({ to }) => to),
        (n) => `${count(n, 'message')} addressed to it`,
      ),
      ...part(
        failed.map(({ from }) => from),
        (n) => count(n, 'failed request'),
      ),
      ...part(errorExits, (n) => `${count(n, 'exit')} with an error`),
      ...part(restarts, (n) => count(n, 'restart')),
    ];
    return `${program}: ${parts.length === 0 ? 'no messages' : parts.join(', ')}`;
  });
}
