/** What applications and operators do with etcd. */
import { MAX_INT64, MAX_TTL, NO_END, type LeaseId, type Request } from './api.ts';
import { ask, history, judge, leaving, members, watch, watchStreams } from './cluster.ts';
import { leases, uses, type Draw } from './draw.ts';

interface Operation {
  /** How often it comes in a run that has it, and the share of such runs. */
  readonly weight: number;
  readonly share?: number;
  readonly run: (draw: Draw) => unknown;
}

/** The address of a member that is added and never started. There is at most one at a time. */
const ABSENT = ['http://127.0.0.1:2390'];
const SECOND_URL = 'http://127.0.0.1:2391';
/** All keys but those of sessions, which would otherwise rarely live to the end of their leases. */
const SHARED = { key: 'a', range_end: NO_END };
const MOST_HOLDERS = 3;
const USUAL_TTL = 4;
const HAS_ODD_IDS = uses('odd-lease-ids', 0.2);
const extremeIds: LeaseId[] = [String(MAX_INT64), String(-MAX_INT64 - 1n), -1, 1];
let lastLease = 7000;
let holders = 0;

const sleep = (ms: number) => new Promise((resolve) => setTimeout(resolve, ms));

const send =
  (method: string, make: (draw: Draw) => Request = () => ({})) =>
  (draw: Draw) =>
    ask(draw.member(), method, make(draw), draw.deadline());

function watchAWhile(draw: Draw): void {
  const requests = Array.from({ length: draw.of([1, 1, 2, 3]) }, () => draw.watch());
  const { stream, watches } = watch(draw.member(), requests);
  const ms = draw.of([300, 1000, 4000]);
  const cancelOne = (): void => {
    const id = draw.below(requests.length + 1);
    watches.cancels.add(id);
    stream.send({ cancel_request: { watch_id: id } });
  };
  if (requests.length > 1) setTimeout(cancelOne, draw.below(ms));
  setTimeout(() => stream.cancel(), ms);
}

/** With 0, etcd chooses it. */
function newLeaseId(draw: Draw): LeaseId {
  lastLease++;
  if (!HAS_ODD_IDS) return draw.boundary([0]) ?? lastLease;
  return (
    extremeIds.splice(draw.below(2 * extremeIds.length), 1)[0] ?? draw.of([lastLease, -lastLease])
  );
}

function queryLease(draw: Draw): Promise<unknown> {
  if (draw.below(4) === 0) return ask(draw.member(), 'LeaseLeases');
  return ask(draw.member(), 'LeaseTimeToLive', { ID: draw.lease(), keys: draw.below(4) > 0 });
}

/**
 * Holds a key as a session does, and then lets it expire. Like etcd's own client, it renews three
 * times in each TTL, and stays with one member until that fails.
 */
async function holdLease(draw: Draw): Promise<unknown> {
  if (holders === MOST_HOLDERS) return queryLease(draw);
  holders++;
  const wanted = draw.boundary([-1, 0, MAX_TTL, MAX_TTL + 1]) ?? 1 + draw.below(USUAL_TTL);
  const request = { TTL: wanted, ID: newLeaseId(draw) };
  const { ID, TTL } = (await ask(draw.member(), 'LeaseGrant', request)) ?? {};
  if (ID !== undefined && TTL !== undefined) {
    leases.push(ID);
    void ask(draw.member(), 'Put', { key: `L${ID}`, value: draw.value(), lease: ID });
    if (draw.boundary([true], 10)) void ask(draw.member(), 'LeaseGrant', { TTL, ID });
    let member = draw.member();
    for (let left = draw.of([0, 3, 30]); left > 0 && !history.isBroken; left--) {
      void ask(member, 'LeaseKeepAlive', { ID }).then((reply) =>
        reply ? reply.TTL || (left = 0) : (member = draw.member()),
      );
      await sleep((1000 * Math.min(TTL, USUAL_TTL)) / 3);
    }
  }
  return holders--;
}

function hashAll(draw: Draw): void {
  const revision = Math.max(0, draw.revision());
  for (const member of members) void ask(member, 'HashKV', { revision });
}

const listed = async (draw: Draw) =>
  (await ask(draw.member(), 'MemberList', { linearizable: draw.oneIn(2, true) }))?.members ?? [];

async function moveLeader(draw: Draw): Promise<void> {
  const [all, status] = await Promise.all([listed(draw), ask(draw.member(), 'Status')]);
  const leader = all.find(({ ID }) => ID === status?.leader)?.name;
  // Each new leader renews all leases, so frequent moves would keep one from ever expiring.
  if (judge.leases.overdue() !== null) return;
  if (leader) await ask(leader, 'MoveLeader', { targetID: draw.of(all).ID });
}

/** The members that run always remain a majority. */
async function changeMembers(draw: Draw): Promise<unknown> {
  const { ID } = (await listed(draw)).find(({ name }) => !name) ?? {};
  const isLearner = members.length < 3 || draw.below(2) === 0;
  const peerURLs = draw.of([ABSENT, [...ABSENT, SECOND_URL]]);
  if (ID === undefined) return ask(draw.member(), 'MemberAdd', { peerURLs, isLearner });
  if (draw.below(4) === 0) return ask(draw.member(), 'MemberUpdate', { ID, peerURLs });
  return ask(draw.member(), draw.oneIn(4, 'MemberPromote') ?? 'MemberRemove', { ID });
}

async function removeMember(draw: Draw): Promise<void> {
  const [all, [member = draw.member()]] = [await listed(draw), leaving];
  const ID = all.find(({ name }) => name === member)?.ID;
  if (ID === undefined) return;
  leaving.add(member);
  await ask(draw.member(), 'MemberRemove', { ID });
}

export const OPERATIONS: Readonly<Record<string, Operation>> = {
  put: { weight: 6, share: 1, run: send('Put', (draw) => draw.put()) },
  delete: {
    weight: 4,
    share: 0.75,
    run: send('DeleteRange', (draw) => ({ ...draw.keys(SHARED), prev_kv: draw.oneIn(3, true) })),
  },
  txn: { weight: 6, run: send('Txn', (draw) => draw.txn()) },
  range: {
    weight: 4,
    run: send('Range', (draw) => ({
      ...draw.range(draw.oneIn(2, draw.anyRevision())),
      serializable: draw.oneIn(4, true),
    })),
  },
  borderline: { weight: 1, share: 0.25, run: (draw) => ask(draw.member(), ...draw.borderline()) },
  watch: { weight: 3, share: 0.75, run: watchAWhile },
  progress: {
    weight: 2,
    run: () => watchStreams.forEach((one) => one.send({ progress_request: {} })),
  },
  lease: { weight: 3, share: 0.75, run: holdLease },
  'query-lease': { weight: 2, run: (draw) => leases.length > 0 && queryLease(draw) },
  revoke: {
    weight: 1,
    run: (draw) => leases.length > 0 && ask(draw.member(), 'LeaseRevoke', { ID: draw.lease() }),
  },
  compact: {
    weight: 3,
    share: 0.75,
    run: send('Compact', (draw) => ({ revision: draw.revision(), physical: draw.oneIn(2, true) })),
  },
  hash: { weight: 1, run: hashAll },
  status: { weight: 1, share: 0.25, run: send('Status') },
  defragment: { weight: 1, run: send('Defragment') },
  snapshot: { weight: 1, share: 0.2, run: send('Snapshot') },
  'change-members': { weight: 1, share: 0.25, run: changeMembers },
  ...(members.length >= 3 && {
    'move-leader': { weight: 1, share: 0.25, run: moveLeader },
    'remove-member': { weight: 1, share: 0.1, run: removeMember },
  }),
};
