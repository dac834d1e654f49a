/** Describes a cluster at the start and end of a run: its leader, and whether the logs agree. */
import type { LogView, World } from '../../engine/index.ts';
import { isLeaderless, type Seen } from './partitions.ts';
import { activePartitions, list, verb } from '../../faults/index.ts';
import type { Leader } from './elections.ts';
import { count, LARGE, namedEpoch, some } from './format.ts';
import { groupBy } from './group-by.ts';

/**
 * `n2 leads term 2; the 5 logs agree and …`; without leaders `all 3 nodes are up`.
 * `areLogsShown`: the rows below it list the entries.
 */
export function agreement(
  world: World,
  seen: readonly Seen[],
  leaders: readonly Leader[],
  areLogsShown = false,
): string {
  const { nodeIds } = world;
  const down = nodeIds.filter((_, node) => seen[node] === null);
  const downText = `${list(down)} ${verb(down.length, 'is', 'are')} down`;
  if (isLeaderless(seen)) {
    if (down.length > 0) return downText;
    return nodeIds.length === 1 ? `${nodeIds[0]} is up` : `all ${nodeIds.length} nodes are up`;
  }
  const who = [...groupBy(leaders, ({ epoch }) => [epoch])].map(([epoch, same], i) => {
    const names = list(same.map(({ name }) => name));
    const lead = verb(same.length, 'leads', 'lead');
    return `${names} ${i === 0 ? '' : 'still '}${lead} ${namedEpoch(world, epoch)}`;
  });
  return [
    some(who) || `there is no ${world.protocol.name === 'pbft' ? 'primary' : 'leader'}`,
    ...(areLogsShown ? [] : logTexts(world, seen, leaders)),
    ...(down.length === 0 ? [] : [downText]),
  ].join('; ');
}

/** Compares every log with that of the first leader. */
function logTexts(world: World, seen: readonly Seen[], leaders: readonly Leader[]): string[] {
  const leader = leaders[0]?.node ?? -1;
  const { log = null, decided = 0 } = seen[leader] ?? {};
  if (log === null) {
    const least = Math.min(...seen.map((one) => one?.decided ?? 0));
    return isInStep(world, seen) ? [`all nodes have decided up to ${least}`] : [];
  }
  const all = seen.flatMap((one, node) =>
    one?.log ? [{ name: world.nodeIds[node] as string, own: one.log, known: one.decided }] : [],
  );
  const those = (test: (own: LogView) => boolean, one: string, many: string) => {
    const names = all.filter(({ own }) => test(own)).map(({ name }) => name);
    if (names.length === 0) return [];
    return [
      `the ${verb(names.length, 'log', 'logs')} of ${list(names)} ${verb(names.length, one, many)}`,
    ];
  };
  const whose = leaders.length === 1 ? `the ${leaders[0]?.role}'s` : `${world.nodeIds[leader]}'s`;
  const [differing] = those((own) => !isPrefixOf(own, log), 'still differs', 'still differ');
  if (differing !== undefined) return [`${differing} from ${whose}`];
  if (log.lastIndex === 0)
    return [verb(all.length, 'its log is empty', `the ${all.length} logs are empty`)];
  const due = activePartitions(world).length > 0 ? log.lastIndex : decided - inFlight(world);
  const behind = [
    ...those(({ lastIndex }) => lastIndex > 0 && lastIndex < due, 'is behind', 'are behind'),
    ...those(({ lastIndex }) => lastIndex === 0, 'is empty', 'are empty'),
  ];
  // Only terms are compared. After a violation, entries of the same term may differ.
  if (behind.length > 0 || all.length === 1 || world.violation !== null) {
    const entries = count(log.lastIndex, 'entry', 'entries');
    const has = `${entries}, ${decided || 'none'} marked committed`;
    return [`${leaders.length === 1 ? 'its' : whose} log has ${has}`, ...behind];
  }
  // A node that only accepts entries never learns which are committed.
  const unaware = all.filter(({ known }) => known === 0).map(({ name }) => name);
  const agree = `the ${all.length} logs agree and are`;
  if (unaware.length === all.length) return [`${agree} not yet committed`];
  const least = Math.min(...all.flatMap(({ known }) => known || []));
  const where =
    unaware.length === 0
      ? ' everywhere'
      : `, which ${list(unaware)} ${verb(unaware.length, 'has', 'have')} not learned`;
  return [`${agree} committed up to entry ${least}${where}`];
}

/** A node that keeps up may lack this many entries: each client's last two requests. */
function inFlight({ clients }: World): number {
  return 2 * clients.length;
}

/** Whether all other nodes follow one leader, and differ only by what is in flight. */
export function isInStep(world: World, seen: readonly Seen[]): boolean {
  const leader = seen.find((one) => one?.leads);
  if (!leader?.decided || world.violation !== null || activePartitions(world).length > 0)
    return false;
  const { log, epoch, decided } = leader;
  const follows = (one: Seen): boolean =>
    (one?.role === 'follower' || one?.role === 'backup') &&
    one.epoch === epoch &&
    one.applied >= decided - inFlight(world) &&
    (log === null || (one.log !== null && isPrefixOf(one.log, log)));
  const isStuck = log !== null && log.lastIndex > decided + inFlight(world);
  return !isStuck && seen.every((one) => one === leader || follows(one));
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
  const names = nodeIds.length >= LARGE ? `${nodeIds.length} nodes` : nodeIds.join(' ');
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
