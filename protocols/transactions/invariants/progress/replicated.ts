/** Progress of two-phase commit over Raft groups: no lock blocks for long. */
import type { Invariant, WorldView } from '../../../../sim/engine/index.ts';
import type { Row } from '../../replicated/record.ts';
import type { ReplicatedOptions, ReplicatedState } from '../../replicated/state.ts';
import { replicasOf, type Replica } from '../groups.ts';
import { longestBackoffMs, progressOf, runningIn, type Task } from './monitor.ts';

export const replicatedProgress: Invariant = progressOf(
  {
    id: 'transactions/no-lock-blocks',
    title: 'while every group has a majority, an attempt ends or gets past the locks that it meets',
    source: 'Gray and Lamport 2006, §4',
  },
  { tasks, longestMs, isServed },
);

/** The elections that a group may need after the faults. */
const ELECTIONS = 5;
/** Each time that it meets a lock, an attempt reads its rows and then the holder's record. */
const ASKS_PER_MEETING = 2;
/** Besides those, it aborts the holder, removes the lock, and reads in between. */
const FURTHER_MEETINGS = 4;
/** After this time, a coordinator sends a request to the next member. */
const ASK_AGAIN_MS = 200;

function longestMs(options: ReplicatedOptions, roundTripMs: number): number {
  const longest = options.groups.map(({ name, members }) => {
    const { electionTimeoutMaxMs, batchMs, applyMs } = raftOf(options, name);
    const askMs = ASK_AGAIN_MS + (members.length + 1) * roundTripMs + batchMs + applyMs;
    const meetingMs = 3 * options.backoffMs + ASKS_PER_MEETING * askMs;
    return ELECTIONS * electionTimeoutMaxMs + (options.patience + FURTHER_MEETINGS) * meetingMs;
  });
  return Math.max(...longest);
}

/** The options of a group's Raft that decide when progress is due. */
interface RaftOptions {
  readonly members: readonly string[] | null;
  readonly electionTimeoutMaxMs: number;
  readonly batchMs: number;
  readonly applyMs: number;
}

function raftOf({ inner }: ReplicatedOptions, group: string): RaftOptions {
  return inner[group] as unknown as RaftOptions;
}

function isServed(world: WorldView): boolean {
  const options = world.options as ReplicatedOptions;
  const running = new Set(runningIn(world).map(([name]) => name));
  return options.groups.every(({ name, members }) => {
    const voters = raftOf(options, name).members ?? members;
    const up = voters.filter((node) => running.has(node) && members.includes(node));
    return 2 * up.length > voters.length;
  });
}

/** An attempt that meets ever new locks is not blocked, so its task names the locks. */
function tasks(world: WorldView): Task[] {
  const replicas = latestReplicas(world);
  const delayMs = longestBackoffMs(world.options as ReplicatedOptions);
  const attempts = runningIn<ReplicatedState>(world).flatMap(([, state]) => state.transactions);
  return attempts.map(({ id, steps, refused }): Task => {
    if (refused < 0) return { text: `${id} is backing off`, delayMs };
    const rows = steps.flatMap(([, key]) => replicas.map(({ machine }) => machine.read(key)));
    const holders = new Set(rows.flatMap((row) => (row as Row | null)?.lock?.id ?? []));
    holders.delete(id);
    if (holders.size === 0) return { text: `${id} does not end` };
    return { text: `${id} waits for the locks of ${[...holders].join(' ')}` };
  });
}

/** Of each group, the replica that has applied the most. */
function latestReplicas(world: WorldView): Replica[] {
  const latest = new Map<string, Replica>();
  for (const { index } of world.nodes) {
    for (const [group, replica] of Object.entries(replicasOf(world, index))) {
      if (replica.lastApplied > (latest.get(group)?.lastApplied ?? -1)) latest.set(group, replica);
    }
  }
  return [...latest.values()];
}
