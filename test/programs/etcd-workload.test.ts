/** Each rule of the shipped etcd workload passes a right history, and alone catches a wrong one. */
import { createHash } from 'node:crypto';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { ALL, type Event, type Reply, type Request } from '../../scenarios/servers/etcd/api.ts';
import { Judge } from '../../scenarios/servers/etcd/checks/judge.ts';
import { LIVENESS, SAFETY, type Rule } from '../../scenarios/servers/etcd/checks/names.ts';
import { decode, encode } from '../../scenarios/servers/etcd/codec.ts';
import { always, describe, eventually, sometimes } from '../../scenarios/servers/etcd/rules.ts';

const at = (revision: number, rest: Reply = {}): Reply => ({ header: { revision }, ...rest });
const made = (key: string, revision: number, value: string) => ({
  key,
  create_revision: revision,
  mod_revision: revision,
  version: 1,
  value,
});
const deleted = (key: string, mod_revision: number): Event => ({
  type: 'DELETE',
  kv: { key, mod_revision },
});
const [A, B, C] = [made('a', 2, 'v1'), made('b', 3, 'v2'), made('c', 3, 'v3')];
const LEASED = { ...A, mod_revision: 4, version: 2, value: 'v4', lease: 7 };
const [a, b, c, leased] = [{ kv: A }, { kv: B }, { kv: C }, { kv: LEASED }];
const PUT = { key: 'd', value: 'v5' };
const MAX_REQUEST_BYTES = 200;
const COMPACTED = 'required revision has been compacted';

/** Starts with revisions 2 to 4, and a lease of two seconds. */
class Story extends Judge {
  constructor(members = ['etcd']) {
    super(members, MAX_REQUEST_BYTES);
    this.call('LeaseGrant', { ID: 7, TTL: 2 }, { TTL: 2 });
    this.call('Put', { key: 'a', value: 'v1' }, at(2));
    const success = [B, C].map(({ key, value }) => ({ Put: { key, value } }));
    this.call(
      'Txn',
      { success },
      at(3, { succeeded: true, responses: [{ Put: at(3) }, { Put: at(3) }] }),
    );
    this.call('Put', { key: 'a', value: 'v4', lease: 7 }, at(4));
  }
  call(method: string, request: Request, reply: Reply | string): this {
    const call = this.after(1).asked('etcd', method, request);
    if (typeof reply === 'string') this.failed(call, reply);
    else this.answered(call, { ID: request.ID, ...reply });
    return this;
  }
  read(header: Reply['header'] = {}): this {
    return this.call('Range', { key: 'd' }, { header: { revision: 4, ...header } });
  }
  /** Its checksum is that of "x". */
  snapshot(chunk: Reply): this {
    const sum = { blob: createHash('sha256').update('x').digest('binary') };
    this.operator.checkSnapshot(this.asked('etcd', 'Snapshot', {}), [chunk, sum]);
    return this;
  }
  after(ms: number): this {
    this.history.now += ms;
    return this;
  }
  /** A number is a progress notice. */
  watched(request: Request, ...replies: (Event[] | number)[]): this {
    const watch = this.watch('etcd', [{ ...ALL, ...request }]);
    watch.see(at(4, { created: true }));
    for (const one of replies)
      watch.see(
        typeof one === 'number'
          ? at(one, { watch_id: -1 })
          : at(Math.max(...one.map(({ kv }) => kv.mod_revision)), { events: one }),
      );
    return this;
  }
}

type Case = (story: Story, isWrong: boolean) => Story;
const FROM_2 = { start_revision: 2 };
const LEARNER = { ID: '2', isLearner: true };
const STATUS = {
  version: '3',
  leader: '1',
  dbSize: 4096,
  dbSizeInUse: 4096,
  raftIndex: 9,
  raftTerm: 1,
  raftAppliedIndex: 9,
};
const listing = (...ids: string[]) => ({ members: ids.map((ID) => ({ ID })) });

const cases: Record<Rule, Case[]> = {
  'refused-write': [
    (s, wrong) =>
      s
        .call('Put', PUT, wrong ? 'lease not found' : 'request timed out')
        .watched({}, [{ kv: made('d', 5, 'v5') }]),
    (s, wrong) =>
      s
        .call('Compact', { revision: 3 }, at(4))
        .call(
          'Txn',
          { success: [{ Put: PUT }, { Range: { key: 'a', revision: wrong ? 2 : 3 } }] },
          'no reply',
        )
        .watched({}, [{ kv: made('d', 5, 'v5') }]),
  ],
  'revisions-grow': [
    (s, wrong) => s.call('Put', PUT, at(wrong ? 4 : 5)),
    (s, wrong) =>
      s.call('Range', { key: 'a', serializable: !wrong }, at(2, { kvs: [A], count: 1 })),
    (s, wrong) => s.call('Range', { key: 'a', revision: wrong ? 4 : 5 }, 'is a future revision'),
  ],
  'one-history': [
    (s, wrong) => s.call('Range', ALL, at(4, { kvs: [wrong ? A : LEASED, B, C], count: 3 })),
    (s, wrong) => s.call('Put', PUT, at(5)).watched({}, [{ kv: made('d', wrong ? 6 : 5, 'v5') }]),
  ],
  'correct-replies': [
    (s, wrong) =>
      s.call(
        'Range',
        { ...ALL, min_mod_revision: 4 },
        at(4, { kvs: [LEASED], count: wrong ? 1 : 3 }),
      ),
    // b and c have the same version, so either may come first.
    (s, wrong) =>
      s.call(
        'Range',
        { ...ALL, limit: 1, sort_order: 'ASCEND', sort_target: 'VERSION' },
        at(4, { kvs: [wrong ? LEASED : C], more: true, count: 3 }),
      ),
    (s, wrong) =>
      s.call('Put', { key: 'b', ignore_value: true }, at(5)).call(
        'Range',
        { key: 'b' },
        at(5, {
          kvs: [{ ...B, mod_revision: 5, version: 2, value: wrong ? '' : B.value }],
          count: 1,
        }),
      ),

    (s, wrong) =>
      s.call('Range', { key: 'a', revision: 3 }, at(4, { kvs: [wrong ? LEASED : A], count: 1 })),
    (s, wrong) =>
      s.call(
        'Txn',
        { compare: [{ result: 'EQUAL', target: 'MOD', key: 'a', mod_revision: 2 }] },
        at(4, { succeeded: wrong }),
      ),
  ],
  'no-invented-change': [
    (s, wrong) =>
      s.call('DeleteRange', { key: wrong ? 'c' : 'b' }, 'no reply').watched({}, [deleted('b', 5)]),
  ],
  compaction: [
    (s, wrong) =>
      s
        .call('Compact', { revision: 3 }, 'no reply')
        .call('Range', { key: 'a', revision: wrong ? 3 : 2 }, COMPACTED),
    (s, wrong) =>
      s
        .call('Compact', { revision: 3 }, wrong ? at(4) : 'no reply')
        .call('Range', { key: 'd', revision: 2 }, at(4)),
  ],
  'watch-starts': [(s, wrong) => s.watched(wrong ? {} : { start_revision: 4 }, [leased])],
  'watch-ordered': [(s, wrong) => s.watched(FROM_2, wrong ? [b, c, a] : [a, b, c])],
  'watch-unique': [(s, wrong) => s.watched(FROM_2, [a], wrong ? [a] : [b, c])],
  'watch-reliable': [
    (s, wrong) => s.watched({ ...FROM_2, range_end: wrong ? 'c' : 'b' }, [a], [leased]),
  ],
  'watch-atomic': [(s, wrong) => s.watched(FROM_2, [a], ...(wrong ? [[b], [c]] : [[b, c]]))],
  'watch-resumable': [(s, wrong) => s.watched({ start_revision: wrong ? 2 : 3 }, [b, c])],
  'watch-bookmarkable': [(s, wrong) => s.watched(FROM_2, [a], wrong ? 3 : 2, [b, c])],
  'watch-prev-kv': [
    (s, wrong) =>
      s.watched({ start_revision: 4, prev_kv: true }, [wrong ? leased : { ...leased, prev_kv: A }]),
  ],
  'lease-lasts': [
    (s, wrong) =>
      s
        .after(1000)
        .call('LeaseKeepAlive', { ID: 7 }, wrong ? { TTL: 2 } : 'no reply')
        .after(1500)
        .watched({}, [deleted('a', 5)]),
    (s, wrong) =>
      s.call('LeaseRevoke', { ID: wrong ? 8 : 7 }, 'no reply').watched({}, [deleted('a', 5)]),
  ],
  'lease-is-found': [
    (s, wrong) => s.after(wrong ? 1900 : 2000).call('LeaseTimeToLive', { ID: 7 }, { TTL: -1 }),
  ],
  'lease-revoked': [
    (s, wrong) =>
      s
        .call('LeaseRevoke', { ID: 7 }, wrong ? at(4) : 'no reply')
        .call('Range', { key: 'a' }, at(4, { kvs: [LEASED], count: 1 })),
  ],
  'equal-hashes': [
    (s, wrong) =>
      s
        .call('Compact', { revision: 2 }, at(4))
        .call('Compact', { revision: 3 }, at(4))
        .call('HashKV', { revision: 4 }, { hash: 1, compact_revision: 2 })
        .call('HashKV', { revision: 4 }, { hash: 9, compact_revision: wrong ? 2 : 3 }),
  ],
  'snapshot-checksum': [
    (s, wrong) => s.snapshot({ blob: wrong ? 'y' : 'x' }),
    (s, wrong) => s.snapshot({ blob: 'x', remaining_bytes: wrong ? 1 : 0 }),
  ],
  'snapshot-ends': [
    (s, wrong) => {
      const chunks = Array.from({ length: 101 }, () => (wrong ? {} : { blob: 'x' }));
      s.operator.isSnapshotStuck(s.asked('etcd', 'Snapshot', {}), chunks);
      return s;
    },
  ],
  'correct-errors': [
    (s, wrong) => s.call('Put', { key: 'd', value: 'v'.repeat(wrong ? 195 : 170) }, at(5)),
    (s, wrong) =>
      s.call('Put', { key: 'd', value: 'v'.repeat(wrong ? 170 : 195) }, 'request is too large'),
    (s, wrong) => {
      const failure = Array.from({ length: wrong ? 127 : 128 }, () => ({ Range: { key: 'a' } }));
      return s.call('Txn', { success: [{ Txn: { failure } }] }, 'too many operations');
    },
    (s, wrong) => s.call('Put', { key: wrong ? 'a' : '' }, 'key is not provided'),
    (s, wrong) =>
      s.call('Put', { key: wrong ? 'a' : 'd', ignore_value: true }, 'key not found').read(),
    (s, wrong) => s.call('LeaseGrant', { ID: wrong ? 8 : 7 }, 'lease already exists'),
  ],
  headers: [
    (s, wrong) => s.read(wrong ? { member_id: 'f' } : {}),
    (s, wrong) => s.read({ raft_term: 3 }).read({ raft_term: wrong ? 2 : 3 }),
  ],
  'watch-replies': [
    (s, wrong) => s.watched({ watch_id: wrong ? 5 : 0 }),
    (s, wrong) => {
      const stream = s.watch('etcd', [{ key: 'a', range_end: wrong ? 'b' : 'a' }]);
      stream.see(at(4, { watch_id: -1, created: true, canceled: true, cancel_reason: 'empty' }));
      return s;
    },
  ],
  'lease-replies': [
    (s, wrong) => s.after(wrong ? 900 : 1100).call('LeaseTimeToLive', { ID: 7 }, { grantedTTL: 2 }),
    (s, wrong) => s.call('LeaseKeepAlive', { ID: 7 }, { TTL: wrong ? 3 : 2 }),
    (s, wrong) =>
      s
        .call(
          'LeaseTimeToLive',
          { ID: 7, keys: true },
          { TTL: 1, grantedTTL: 2, keys: wrong ? [] : ['a'] },
        )
        .read(),
    (s, wrong) => s.call('Put', { ...PUT, lease: wrong ? 8 : 7 }, at(5)),
  ],
  status: [
    (s, wrong) => s.call('Status', {}, { ...STATUS, dbSize: wrong ? 8000 : 8192 }),
    (s, wrong) => s.call('Status', {}, { ...STATUS, raftIndex: wrong ? 2 : 9 }),
    (s, wrong) => s.read({ raft_term: wrong ? 2 : 1 }).call('Status', {}, STATUS),
    (s, wrong) =>
      s
        .call('Status', {}, STATUS)
        .read()
        .call('Status', {}, { ...STATUS, raftAppliedIndex: wrong ? 8 : 9 }),
    (s, wrong) => s.call('Status', {}, { ...STATUS, leader: wrong ? undefined : '1' }),
  ],
  membership: [
    (s, wrong) =>
      s
        .call('MemberAdd', { isLearner: true }, { member: LEARNER, members: [LEARNER] })
        .call('MemberUpdate', { ID: '2' }, wrong ? listing('2') : { members: [LEARNER] }),
    (s, wrong) =>
      s
        .call('MemberAdd', {}, listing('1', '2'))
        .call('MemberRemove', { ID: wrong ? '3' : '2' }, listing('1')),
    (s, wrong) =>
      s
        .call('MemberRemove', { ID: '2' }, listing('1'))
        .call(wrong ? 'MemberUpdate' : 'MemberList', {}, listing('1', '2')),
  ],
};

const violated = ({ history: { breaches } }: Story) =>
  Object.keys(always).filter((rule) => always[rule]?.({ client: [{ breaches }] }) !== true);

test.each(SAFETY)('%s', (rule) => {
  for (const play of cases[rule])
    expect([false, true].map((isWrong) => violated(play(new Story(), isWrong)))).toEqual([
      [],
      [rule],
    ]);
});

const waits: Record<(typeof LIVENESS)[number], Case> = {
  'members-serve': (s, wrong) =>
    s.after(2000).call('Range', { key: 'd', serializable: wrong }, at(4)),
  'watches-catch-up': (s, wrong) => s.watched(FROM_2, wrong ? [a] : [a, b, c, leased]),
  'leases-expire': (s, wrong) => s.after(wrong ? 3100 : 2900).call('Range', { key: 'd' }, at(4)),
};

test.each(LIVENESS)('%s', (rule) => {
  const owed = [false, true].map((isWrong) => {
    const story = waits[rule](new Story(), isWrong);
    story.pending(['etcd']);
    return LIVENESS.filter((one) => story.pending(['etcd'])[one] !== null);
  });
  expect(owed).toEqual([[], [rule]]);
});

test('a request to move the leader does not excuse a lease that never expires', () => {
  const story = new Story().after(2000).call('MoveLeader', {}, {}).after(1100);
  expect(
    story.call('Range', { key: 'd' }, at(4)).pending(['etcd'])['leases-expire']?.message,
  ).toContain('outlives');
});

test('the early end of a lease names an election since its grant', () => {
  const { history } = new Story()
    .call('Defragment', {}, { header: { raft_term: 2 } })
    .call('LeaseGrant', { ID: 8, TTL: 2 }, { TTL: 2 })
    .call('Defragment', {}, { header: { raft_term: 3 } })
    .call('LeaseKeepAlive', { ID: 8 }, {});
  expect(history.breaches['lease-is-found']?.[0]?.message).toContain('raft_term 2, now 3');
});

test('in a cluster, the key of a missing lease says whether an election followed at once', () => {
  const keys = [0, 1].map((raft_term) => {
    const { history } = new Story(['etcd', 'other'])
      .call('LeaseTimeToLive', { ID: 7 }, { TTL: -1 })
      .read({ raft_term });
    return history.breaches['lease-is-found']?.[0]?.key;
  });
  expect(keys).toEqual(['under one leader', 'LeaseTimeToLive just before an election']);
});

test('a split history is put down to a transaction only if that may have failed on a read', () => {
  const rules = [2, 3].map((revision) =>
    violated(
      new Story()
        .call('Compact', { revision: 3 }, 'no reply')
        .call('Txn', { success: [{ Put: PUT }, { Range: { key: 'a', revision } }] }, 'no reply')
        .call('Put', { key: 'e', value: 'v6' }, at(4)),
    ),
  );
  expect(rules).toEqual([['refused-write'], ['revisions-grow']]);
});

test('a refused change of members does not overlap the next one', () => {
  const keys = ['no reply', 'can only promote a learner'].map((error) => {
    const { history } = new Story()
      .call('MemberPromote', {}, error)
      .call('MemberAdd', {}, {})
      .watched({}, [deleted('a', 5)]);
    return history.breaches['lease-lasts']?.[0]?.key;
  });
  expect(keys).toEqual(['after overlapping changes of members', 'under one leader']);
});

test('a rule shows one breach for each key', () => {
  const { history } = new Story()
    .call('LeaseKeepAlive', { ID: 7 }, { TTL: 3 })
    .call('LeaseKeepAlive', { ID: 7 }, { TTL: 4 })
    .call('LeaseTimeToLive', { ID: 7 }, { TTL: 1, grantedTTL: 3 });
  expect(history.breaches['lease-replies']?.map(({ key }) => key)).toEqual([
    'LeaseKeepAlive.TTL',
    'LeaseTimeToLive.grantedTTL',
  ]);
});

test('progress counts only once a hang after the last fault would have shown', () => {
  const serves = (sinceFaultMs: number) =>
    eventually['members-serve']?.({ client: [{}] }, { sinceFaultMs });
  expect([2000, 3000].map(serves)).toEqual([false, true]);
});

test('a mistake in the settings is thrown by a rule, and so is no violation', () => {
  const [rule] = Object.values(sometimes);
  expect(() => rule?.({ client: [{ mistake: 'txm' }] })).toThrow('txm');
});

test('the breach of a watch hides no later one', () => {
  const story = new Story().watched(FROM_2, 4, [a]).call('Put', PUT, at(4));
  expect(violated(story)).toEqual(['revisions-grow', 'watch-bookmarkable']);
});

test('a deletion is explained by the reply that reveals the revision before it', () => {
  const story = new Story().call('Put', PUT, 'no reply');
  const call = story.asked('etcd', 'DeleteRange', { key: 'd', prev_kv: true });
  story.watched({ start_revision: 6 }, [deleted('d', 6)]);
  story.answered(call, at(6, { deleted: 1, prev_kvs: [made('d', 5, 'v5')] }));
  expect(violated(story)).toEqual([]);
});

test('messages survive the codec, and any bytes are described (seed 1)', () => {
  const bytes = fc.uint8Array({ maxLength: 200, size: 'max' }).map((one) => Buffer.from(one));
  const property = fc.property(bytes, fc.maxSafeInteger(), (given, lease) => {
    const txn = { success: [{ Put: { key: given.toString('latin1'), lease, prev_kv: true } }] };
    expect(decode('Txn', encode('Txn', txn))).toEqual(txn);
    expect(describe(given, { to: 'client', path: '/KV/Txn' })).toMatch(/^\{/);
  });
  fc.assert(property, { seed: 1, numRuns: 50 });
});
