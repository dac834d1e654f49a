/** Follows the elections of each group of a cluster, and notices when it has no leader. */
import { EventKind, type LogEvent, type PendingEvent, type World } from '../../engine/index.ts';
import { activePartitions, decidersOf } from '../../faults/index.ts';
import { DerivedEvents } from './derived-events.ts';
import { Elections, type ElectionResult, type Standing } from './elections.ts';
import { epochOf, observationOf } from './epoch.ts';
import { longestWaitUs } from './steady.ts';

/** The name of the only group of most protocols. `observe()` describes no other. */
const WHOLE = '';

export class Leadership {
  private readonly world: World;
  private readonly byGroup = new Map<string, Elections>();
  private readonly derived = new DerivedEvents((node, event) => this.record(node, event));
  /** Before the first fault, a change of leader belongs to the start-up. */
  hadFault: boolean;
  private lastFaultUs = 0;
  /** Whether the current event may have changed the standing of a leader. */
  private hasChanged = false;
  /** How far the leader had decided at its last event. */
  private decided = 0;

  constructor(world: World) {
    this.world = world;
    this.hadFault =
      world.config.network.lossPpm > 0 || world.correctNodes.length < world.nodes.length;
    this.derived.begin(world);
    const leader = world.nodes.findIndex(({ index }) => observationOf(world, index)?.leads);
    if (leader < 0) return;
    this.group(WHOLE).leader = leader;
    this.group(WHOLE).ledEpoch = epochOf(world, leader);
  }

  /** Empty if no node has led or stood for election. */
  get groups(): Elections[] {
    return [...this.byGroup.values()];
  }

  count(result: ElectionResult): number {
    return this.groups.reduce((sum, group) => sum + group.count(result), 0);
  }

  onLog(node: number, event: LogEvent): void {
    this.derived.onLog(event);
    this.record(node, event);
  }

  afterEvent({ kind, actor }: PendingEvent): void {
    const isFault = kind === EventKind.fault;
    this.hadFault ||= isFault;
    if (isFault) this.lastFaultUs = this.world.now;
    else this.see(actor);
    if (!this.hadFault || !(isFault || this.hasChanged)) return;
    this.hasChanged = false;
    for (const [name, group] of this.byGroup) {
      if (group.leader < 0) continue;
      group.onStanding(standingOf(this.world, name, group), this.world.now);
      // An embedded Raft restarts as a follower.
      if (name !== WHOLE && this.world.nodes[group.leader]?.status === 'down') group.leader = -1;
    }
  }

  private see(node: number): void {
    const { world } = this;
    const seen = observationOf(world, node);
    this.derived.see(node, seen);
    const group = this.byGroup.get(WHOLE);
    if (node !== group?.leader) return;
    if (seen?.leads !== true) this.hasChanged = true;
    else if (group.leaderlessSinceUs !== null && seen.decided > this.decided) {
      // An earlier decision may rest on replies that were in flight.
      const sinceUs = Math.max(group.leaderlessSinceUs, this.lastFaultUs);
      if (world.now - sinceUs > longestWaitUs(world)) group.onDecision();
    }
    this.decided = seen?.decided ?? 0;
  }

  private record(node: number, { event, term, context }: LogEvent): void {
    if (event !== 'election_started' && event !== 'leader_elected') return;
    const name = context?.['group'];
    const group = this.group(typeof name === 'string' ? name : WHOLE);
    const epoch = term ?? epochOf(this.world, node);
    this.hasChanged = true;
    if (event === 'election_started') group.onCandidate(node, epoch);
    else group.onElected(node, epoch, this.world.now);
  }

  private group(name: string): Elections {
    const group = this.byGroup.get(name) ?? new Elections();
    this.byGroup.set(name, group);
    return group;
  }
}

function standingOf(world: World, name: string, group: Elections): Standing {
  const { leader } = group;
  const isUp = (node: number): boolean => world.nodes[node]?.status === 'up';
  if (!isUp(leader) || (name === WHOLE && !observationOf(world, leader)?.leads)) return 'gone';
  const reached = reachedBy(world, leader);
  if (name !== WHOLE) {
    // An embedded Raft shows neither its roles nor its members. A rival's term deposes its leader.
    if (reached.some((node) => isUp(node) && group.isRival(node))) return 'gone';
    return 2 * reached.length > world.nodes.length ? 'leading' : 'alone';
  }
  const followers = reached.filter((node) => isUp(node) && !group.isRival(node));
  // Removed members may keep an old configuration, so only the leader's counts.
  return decidersOf(world, [leader])(followers) ? 'leading' : 'alone';
}

function reachedBy(world: World, node: number): number[] {
  const partitions = activePartitions(world);
  const isCutOff = (other: number): boolean =>
    other !== node && partitions.some((one) => one.severs(node, other) || one.severs(other, node));
  return [...world.nodes.keys()].filter((other) => !isCutOff(other));
}
