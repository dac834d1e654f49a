/** A server that trails the leader under load is not held back. No commit waits for it. */
import { nodeIdOf, Stateless } from '../../../invariants/index.ts';
import type { Finding, Invariant, Monitor, World, WorldView } from '../../../sim/engine/index.ts';
import type { ConfigurationAt } from '../membership/configuration.ts';
import type { RaftOptions } from '../options.ts';
import type { RaftState } from '../state.ts';
import { raftState } from './cluster.ts';

export const promotesLearner: Invariant = {
  id: 'raft/promotes-learner',
  kind: 'always',
  title: 'a leader does not refuse to promote a learner that keeps pace',
  source: 'Raft, dissertation, §4.2.1',
  create: () =>
    new Stateless({
      hasSubject: (world, node) => raftState(world, node)?.role === 'leader',
      check: checkRefusal,
    }),
};

/** A learner surely keeps pace if it lags by less than this share of the election timeout. */
const PROMPT = 1 / 2;

function checkRefusal(view: WorldView, node: number): Finding | null {
  const world = view as World;
  const state = raftState(world, node);
  const learner = state?.role === 'leader' ? refusedLearner(world, node, state) : undefined;
  if (state === null || learner === undefined) return null;
  const nowMs = (world.nodes[node]?.clock.read(world.now) ?? Infinity) / 1000;
  const lagMs = lagOf(state, learner, nowMs);
  const promptMs = PROMPT * (world.options as RaftOptions).electionTimeoutMinMs;
  if (lagMs >= promptMs || silenceOf(state, learner, nowMs) >= promptMs) return null;
  const leader = nodeIdOf(world, node);
  const text = `${learner} lacks only the committed entries of the last ${Math.ceil(lagMs)} ms`;
  return {
    message: `${leader} refuses to promote ${learner}, which keeps pace`,
    facts: [{ text, node: leader, event: world.eventIndex }],
  };
}

/** The learner whose promotion this event has refused for good, if nothing else was asked for. */
function refusedLearner(world: World, node: number, state: RaftState): string | undefined {
  const answer = world.nodes[node]?.scriptAnswers?.at(-1);
  if (answer?.event !== world.eventIndex) return undefined;
  const { response, command } = answer;
  if (response.type !== 'error' || response.code !== 'PERMANENT_FAILURE') return undefined;
  if (command?.type !== 'change-membership' || Object.keys(command).length > 2) return undefined;
  const { learners, outgoing } = (state.configurations.at(-1) as ConfigurationAt).configuration;
  return outgoing.length > 0 ? undefined : learners.find((name) => name === command['add']);
}

/** The age of the first committed entry that a server lacks. Infinity if the leader cannot tell. */
export function lagOf(
  { progress, log, commitIndex, currentTerm }: RaftState,
  server: string,
  nowMs: number,
): number {
  const index = (progress[server]?.matchIndex ?? 0) + 1;
  if (index > commitIndex) return 0;
  const stamp = log.termAt(index) === currentTerm ? log.at(index)?.request?.stamp : undefined;
  return stamp === undefined ? Infinity : nowMs - stamp;
}

/** The time since a learner's last response. Infinity if there was none. */
export function silenceOf({ progress }: RaftState, learner: string, nowMs: number): number {
  return nowMs - (progress[learner]?.respondedAt ?? -Infinity);
}

export const snapshotSuffices: Invariant = {
  id: 'raft/snapshot-suffices',
  kind: 'always',
  title: 'after a snapshot, a follower goes on from the log, and does not need one after another',
  source: 'Raft, dissertation, §5.1.2; etcd, SnapshotCatchUpEntries',
  create: () => new SnapshotSuffices(),
};

/** A leader may give up on a follower that lags by more entries than this. */
const NEAR = 2500;

/** A snapshot that is on its way. */
interface Sent {
  readonly term: number;
  readonly index: number;
  /** Whether the one before it was outdated when it arrived. */
  readonly followsOutdated: boolean;
}

/** O(1) after each event. */
class SnapshotSuffices implements Monitor {
  isVacuous = true;
  /** By the link from a leader to a follower. */
  private sent = new Map<number, Sent>();

  afterEvent(view: WorldView, node: number): Finding | null {
    const world = view as World;
    const state = raftState(world, node);
    if (state?.role !== 'leader') return null;
    this.isVacuous = false;
    const { log, currentTerm: term } = state;
    const follower = world.sender < 0 ? undefined : world.nodeIds[world.sender];
    const progress = follower === undefined ? undefined : state.progress[follower];
    if (progress === undefined) return null;
    const link = node * world.nodes.length + world.sender;
    const { snapshot, matchIndex } = progress;
    if (snapshot === null) {
      this.sent.delete(link);
      return null;
    }
    const known = this.sent.get(link);
    const last = known?.term === term ? known : undefined;
    if (last?.index === snapshot.lastIncludedIndex) return null;
    const isOutdated = last?.index === matchIndex && log.lastIndex - matchIndex <= NEAR;
    this.sent.set(link, { term, index: snapshot.lastIncludedIndex, followsOutdated: isOutdated });
    if (!isOutdated || !last.followsOutdated) return null;
    const leader = nodeIdOf(world, node);
    const text =
      `${follower} has installed up to ${matchIndex}, ` +
      `but ${leader} has compacted up to ${log.baseIndex}`;
    return {
      message: `${leader} sends ${follower} one snapshot after another`,
      facts: [{ text, node: leader, event: world.eventIndex }],
    };
  }

  fork(): SnapshotSuffices {
    return Object.assign(new SnapshotSuffices(), this, { sent: new Map(this.sent) });
  }

  hash(): number {
    return [...this.sent.values()].filter(({ followsOutdated }) => followsOutdated).length;
  }
}
