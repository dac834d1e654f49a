/** The happens-before relation of a run: which events can have influenced a violation. */
import type { Violation } from '../../engine/index.ts';
import type { Line } from './timeline.ts';

export interface Delivery {
  readonly from: number;
  readonly to: number;
  /** The indexes of the events in which the message was sent and received. */
  readonly sent: number;
  readonly received: number;
}

/**
 * Returns a test for lines in the causal past of the violation's facts. A line about a message
 * counts if either end is in that past, because a message that was lost is a cause too.
 */
export function causalPast(
  { node, event, facts }: Violation,
  deliveries: readonly Delivery[],
  names: readonly string[],
): (line: Line) => boolean {
  /** For each node, its last event that can have had an influence. */
  const horizon = names.map((name) => (name === node ? event : -Infinity));
  const extend = (index: number, until: number) => {
    if (index >= 0) horizon[index] = Math.max(horizon[index] ?? until, until);
  };
  // A fact without a node, such as an operation of a history, may be about any of them.
  if (facts.length === 0 || facts.some((fact) => !names.includes(fact.node ?? '')))
    return () => true;
  for (const fact of facts) extend(names.indexOf(fact.node ?? ''), fact.event ?? event);
  for (const { from, to, sent, received } of deliveries.toReversed()) {
    if (received <= (horizon[to] ?? -Infinity)) extend(from, sent);
  }
  return (line) => line.nodes.some((one) => line.event <= (horizon[one] ?? -Infinity));
}
