/** The gaps of a Maelstrom test whose faults have tested nothing. */
import type { Tally } from '../engine/index.ts';
import { reason, type Reason } from '../reasons/index.ts';
import type { Scenario } from '../scenario/index.ts';

export function maelstromWarnings({ maelstrom }: Scenario, tally: Readonly<Tally>): Reason[] {
  const mistyped = maelstrom?.mistyped_flags ?? [];
  const isUnanswered = tally['unanswered-after-fault'] && !tally['answered-after-fault'];
  return [
    ...mistyped.map((argument) => reason('flag-mistyped', { argument })),
    ...(isUnanswered ? [reason('unanswered-after-fault', {})] : []),
  ];
}
