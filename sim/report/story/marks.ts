/** Marks the lines that most often decide a failure. A mark states a fact, and blames nothing. */
import { ms } from '../../faults/index.ts';
import type { Line } from './timeline.ts';
import { groupBy } from './words.ts';

/** The changes of state in which the facts of a violation came about. */
export function markFacts(lines: Iterable<Line>, events: ReadonlySet<number>): void {
  const changes = [...lines].filter(({ kind, event }) => kind === 'state' && events.has(event));
  for (const [first] of groupBy(changes, ({ event }) => [event]).values()) {
    if (first !== undefined) first.mark = 'in conflict';
  }
}

/** A read whose request goes on to write, although another has changed the data in between. */
export function markMissed(read: Line, write: Line): void {
  const [verb = 'write'] = /^\w+/.exec(write.said ?? '') ?? [];
  read.mark ??= `does not see the ${verb} at ${ms(write.at)}`;
}

/** Statements that a request sends on another connection while its transaction is open. */
export function markBesideTransactions(lines: readonly Line[]): void {
  const statements = lines.filter(({ request, transaction }) => request && transaction);
  for (const own of groupBy(statements, ({ request }) => [request]).values()) {
    for (const begin of own.filter(({ said = '' }) => /^(?:begin|start)\b/i.test(said))) {
      const end = begin.transaction?.at(-1)?.order ?? 0;
      for (const line of own) {
        const isDuring = line.order > begin.order && line.order < end;
        const isOther = line.transaction !== begin.transaction && line.nodes[1] === begin.nodes[1];
        if (isDuring && isOther && line.touch !== undefined)
          line.mark ??= `outside the transaction begun at ${ms(begin.at)}`;
      }
    }
  }
}
