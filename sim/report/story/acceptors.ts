/** The first line of a story of Multi-Paxos that starts in the middle. */
import { acceptorText } from '../../../protocols/multi-paxos/index.ts';
import type { World } from '../../engine/index.ts';
import { verb } from '../../faults/index.ts';
import { LARGE } from './format.ts';
import { attempt } from './steps/index.ts';
import { groupBy } from './group-by.ts';

/** Null for any other run, and in a large cluster. */
export function acceptorsOpening({ protocol, config, nodes }: World): string | null {
  if (protocol.name !== 'multi-paxos' || config.initialDurable === null) return null;
  if (nodes.length >= LARGE) return null;
  // A user's protocol may have only the name of the built-in one.
  const groups = attempt(() => groupBy(nodes, ({ state }) => [acceptorText(state as never)]));
  if (groups === null) return null;
  const clauses = [...groups].map(([text, alike]) => {
    const names = alike.map(({ id }) => id).join(' ');
    return `${names} ${verb(alike.length, 'starts', 'start')} with ${text}`;
  });
  return clauses.join('; ');
}
