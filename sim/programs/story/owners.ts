/** Gives each event of a run to exactly one line. */
import type { Line, Step } from './timeline.ts';

/** Of the lines that an event has made, the first kind says best what the event was. */
const OWN_KINDS: readonly Line['kind'][] = ['fault', 'operation', 'state', 'process', 'timer'];

/** By event: the line that tells it. A handshake or an idle timer has none. */
export function tellersOf(lines: readonly Line[]): Map<number, Line> {
  const tellers = new Map<number, Line>();
  const claim = (event: number | undefined, line: Line): void => {
    if (event !== undefined && !tellers.has(event)) tellers.set(event, line);
  };
  for (const kind of OWN_KINDS) {
    for (const line of lines) if (line.kind === kind) claim(line.event, line);
  }
  for (const line of lines) for (const event of line.syncs ?? []) claim(event, line);
  // A late arrival has a line of its own, after that of its request.
  for (const line of lines.toReversed()) for (const event of line.inputs) claim(event, line);
  for (const line of lines) claim(line.replied?.event, line);
  for (const line of lines) claim(line.event, line);
  return tellers;
}

/**
 * By event: its teller. Any other event joins the next line about its node, or else the one
 * before, but no fault and no fact. It has no line if it follows `last`.
 */
export function ownersOf(lines: readonly Line[], steps: readonly Step[], last: number) {
  const owners = tellersOf(lines);
  for (const order of [steps.toReversed(), steps]) {
    const nearest = new Map<number, Line>();
    for (const { index, event } of order) {
      const owner = owners.get(index) ?? (index <= last ? nearest.get(event.actor) : undefined);
      if (owner === undefined) continue;
      owners.set(index, owner);
      if (owner.kind === 'fault' || owner.isFact === true) continue;
      for (const node of owner.nodes) nearest.set(node, owner);
    }
  }
  // A node that has no line has done nothing since its start.
  const [start] = lines;
  for (const { index } of steps) {
    if (start !== undefined && index <= last && !owners.has(index)) owners.set(index, start);
  }
  // A reply may come after the last of these steps.
  return new Map([...owners].filter(([event]) => steps[event] !== undefined));
}
