/** Describes a cluster at the start and end of a run: its leader, and whether the logs agree. */
import type { LogView, World } from '../engine/index.ts';
import { isLeaderless, leaderOf, type Seen } from './partitions.ts';
import { list, verb } from '../faults/index.ts';
import { count, epochWord, some } from './format.ts';

/** `n2 leads term 2; all 5 logs agree up to entry 98`; without leaders `all 3 nodes are up` */
export function agreement({ nodeIds, protocol }: World, seen: readonly Seen[]): string {
  const leader = leaderOf(seen);
  const one = seen[leader] ?? null;
  const word = epochWord(protocol);
  const who = one === null ? 'there is no leader' : `${nodeIds[leader]} leads ${word} ${one.epoch}`;
  const down = nodeIds.filter((_, node) => seen[node] === null);
  const downText = `${list(down)} ${down.length === 1 ? 'is' : 'are'} down`;
  if (isLeaderless(seen)) {
    if (down.length > 0) return downText;
    return nodeIds.length === 1 ? `${nodeIds[0]} is up` : `all ${nodeIds.length} nodes are up`;
  }
  const out = down.length === 0 ? '' : `; ${downText}`;
  return `${who}${logsText(nodeIds, seen, one)}${out}`;
}

function logsText(ids: readonly string[], seen: readonly Seen[], leader: Seen): string {
  const log = leader?.log ?? null;
  if (log === null) return '';
  const diverging = ids.filter((_, node) => {
    const own = seen[node]?.log ?? null;
    if (own === null) return false;
    return !isPrefixOf(own, log);
  });
  const logs = seen.filter((one) => one !== null && one.log !== null);
  if (diverging.length > 0)
    return `; the log of ${list(diverging)} still differs from the leader's`;
  // A node that only accepts entries never learns which are committed.
  const unaware = ids.filter((_, node) => seen[node]?.log && seen[node]?.decided === 0);
  const known = logs.flatMap((one) => one?.decided || []);
  const decided = known.length === 0 ? 0 : Math.min(...known);
  const all = logs.length === 1 ? 'its log' : `the ${logs.length} logs agree and`;
  if (decided === 0) return `; ${all} ${logs.length === 1 ? 'is' : 'are'} not yet committed`;
  const where =
    unaware.length === 0
      ? ' everywhere'
      : `, which ${list(unaware)} ${verb(unaware.length, 'has', 'have')} not learned`;
  return `; ${all} ${logs.length === 1 ? 'is' : 'are'} committed up to entry ${decided}${where}`;
}

/** Whether `own` is a prefix of `log`, ignoring compacted entries. */
export function isPrefixOf(own: LogView, log: LogView): boolean {
  if (own.lastIndex > log.lastIndex) return false;
  const first = Math.max(own.firstIndex, log.firstIndex);
  for (let i = own.lastIndex; i >= first; i--) if (own.termAt(i) !== log.termAt(i)) return false;
  return true;
}

/** The first line of a story: `n1 n2 n3 start with the same log of 3 entries`. */
export function opening({ nodeIds, nodes, protocol }: World): string {
  const logs = nodes.map(({ state }) => (state === null ? null : protocol.observe(state).log));
  const names = nodeIds.length > 9 ? `${nodeIds.length} nodes` : nodeIds.join(' ');
  // These nodes have no logs, and their other state is unknown here.
  if (logs.every((log) => log === null))
    return `${names} ${verb(nodeIds.length, 'starts', 'start')}`;
  const lengths = logs.map((log) => log?.lastIndex ?? 0);
  const [first = null] = logs;
  const [length = 0] = lengths;
  const isSame = (log: LogView | null) =>
    log !== null && first !== null && log.lastIndex === length && isPrefixOf(log, first);
  if (logs.every(isSame) || lengths.every((each) => each === 0)) {
    const past =
      length === 0
        ? verb(nodeIds.length, 'an empty log', 'empty logs')
        : `the same log of ${count(length, 'entry', 'entries')}`;
    return `${names} ${verb(nodeIds.length, 'starts', 'start')} with ${past}`;
  }
  const each = lengths.map((own, node) => `${nodeIds[node]} ${own}`);
  return `${names} start with different logs: ${some(each, 9)} entries long`;
}
