/** The part of etcd's gRPC API that the workload uses. Bytes are latin1 text. */

/** By message: `number name type`, where `*` marks a list and `|` separates an enum's values. */
export const MESSAGES: Readonly<Record<string, string>> = {
  Header: '1 cluster_id id, 2 member_id id, 3 revision int, 4 raft_term int',
  KeyValue:
    '1 key bytes, 2 create_revision int, 3 mod_revision int, 4 version int, 5 value bytes, ' +
    '6 lease lease',
  Range:
    '1 key bytes, 2 range_end bytes, 3 limit int, 4 revision int, ' +
    '5 sort_order NONE|ASCEND|DESCEND, 6 sort_target KEY|VERSION|CREATE|MOD|VALUE, ' +
    '7 serializable bool, 8 keys_only bool, 9 count_only bool, 10 min_mod_revision int, ' +
    '11 max_mod_revision int, 12 min_create_revision int, 13 max_create_revision int',
  RangeReply: '1 header Header, 2 kvs *KeyValue, 3 more bool, 4 count int',
  Put: '1 key bytes, 2 value bytes, 3 lease lease, 4 prev_kv bool, 5 ignore_value bool, 6 ignore_lease bool',
  PutReply: '1 header Header, 2 prev_kv KeyValue',
  DeleteRange: '1 key bytes, 2 range_end bytes, 3 prev_kv bool',
  DeleteRangeReply: '1 header Header, 2 deleted int, 3 prev_kvs *KeyValue',
  Compare:
    '1 result EQUAL|GREATER|LESS|NOT_EQUAL, 2 target VERSION|CREATE|MOD|VALUE|LEASE, ' +
    '3 key bytes, 4 version int, 5 create_revision int, 6 mod_revision int, 7 value bytes, ' +
    '8 lease lease, 64 range_end bytes',
  Op: '1 Range Range, 2 Put Put, 3 DeleteRange DeleteRange, 4 Txn Txn',
  OpReply: '1 Range RangeReply, 2 Put PutReply, 3 DeleteRange DeleteRangeReply, 4 Txn TxnReply',
  Txn: '1 compare *Compare, 2 success *Op, 3 failure *Op',
  TxnReply: '1 header Header, 2 succeeded bool, 3 responses *OpReply',
  Compact: '1 revision int, 2 physical bool',
  CompactReply: '1 header Header',
  Watch: '1 create_request WatchCreate, 2 cancel_request WatchCancel, 3 progress_request Empty',
  WatchCreate:
    '1 key bytes, 2 range_end bytes, 3 start_revision int, 4 progress_notify bool, ' +
    '5 filters *NOPUT|NODELETE, 6 prev_kv bool, 7 watch_id int, 8 fragment bool',
  WatchCancel: '1 watch_id int',
  WatchReply:
    '1 header Header, 2 watch_id int, 3 created bool, 4 canceled bool, 5 compact_revision int, ' +
    '6 cancel_reason bytes, 7 fragment bool, 11 events *Event',
  Event: '1 type PUT|DELETE, 2 kv KeyValue, 3 prev_kv KeyValue',
  LeaseGrant: '1 TTL int, 2 ID lease',
  LeaseGrantReply: '1 header Header, 2 ID lease, 3 TTL int, 4 error bytes',
  LeaseRevoke: '1 ID lease',
  LeaseRevokeReply: '1 header Header',
  LeaseKeepAlive: '1 ID lease',
  LeaseKeepAliveReply: '1 header Header, 2 ID lease, 3 TTL int',
  LeaseTimeToLive: '1 ID lease, 2 keys bool',
  LeaseTimeToLiveReply: '1 header Header, 2 ID lease, 3 TTL int, 4 grantedTTL int, 5 keys *bytes',
  LeaseStatus: '1 ID lease',
  LeaseLeasesReply: '1 header Header, 2 leases *LeaseStatus',
  HashKV: '1 revision int',
  HashKVReply: '1 header Header, 2 hash int, 3 compact_revision int, 4 hash_revision int',
  SnapshotReply: '1 header Header, 2 remaining_bytes int, 3 blob bytes',
  StatusReply:
    '1 header Header, 2 version bytes, 3 dbSize int, 4 leader id, 5 raftIndex int, ' +
    '6 raftTerm int, 7 raftAppliedIndex int, 8 errors *bytes, 9 dbSizeInUse int, 10 isLearner bool',
  MoveLeader: '1 targetID id',
  Member: '1 ID id, 2 name bytes, 3 peerURLs *bytes, 4 clientURLs *bytes, 5 isLearner bool',
  MemberList: '1 linearizable bool',
  MemberListReply: '1 header Header, 2 members *Member',
  MemberAdd: '1 peerURLs *bytes, 2 isLearner bool',
  MemberAddReply: '1 header Header, 2 member Member, 3 members *Member',
  MemberRemove: '1 ID id',
  MemberRemoveReply: '1 header Header, 2 members *Member',
  MemberUpdate: '1 ID id, 2 peerURLs *bytes',
  MemberUpdateReply: '1 header Header, 2 members *Member',
  MemberPromote: '1 ID id',
  MemberPromoteReply: '1 header Header, 2 members *Member',
};

export function pathOf(method: string): string {
  const other = /^(?:Range|Put|DeleteRange|Txn|Compact)$/.test(method) ? 'KV' : 'Maintenance';
  const service = method.startsWith('Member') ? 'Cluster' : /^Lease|^Watch/.exec(method)?.[0];
  return `/etcdserverpb.${service ?? other}/${method}`;
}

/** A field with its default value is absent on the wire. */
type Fields<All> = { readonly [Name in keyof All]?: All[Name] | undefined };

/** In decimal digits if a number cannot hold it exactly. */
export type LeaseId = number | string;

export interface KeyValue extends Fields<{
  create_revision: number;
  version: number;
  value: string;
  lease: LeaseId;
}> {
  readonly key: string;
  readonly mod_revision: number;
}

export interface Event extends Fields<{ type: 'DELETE'; prev_kv: KeyValue }> {
  readonly kv: KeyValue;
}

export interface Compare extends Fields<KeyValue & { range_end: string }> {
  readonly result: 'EQUAL' | 'GREATER' | 'LESS' | 'NOT_EQUAL';
  readonly target: keyof typeof TARGETS;
}

export const TARGETS = {
  VERSION: 'version',
  CREATE: 'create_revision',
  MOD: 'mod_revision',
  VALUE: 'value',
  LEASE: 'lease',
} as const;

/** One step of a transaction, under the name of its method. */
export type Op<Message> = Readonly<Record<string, Message>>;

/** The fields of all requests. */
export type Request = Fields<{
  key: string;
  range_end: string;
  value: string;
  lease: LeaseId;
  ignore_value: boolean;
  ignore_lease: boolean;
  prev_kv: boolean;
  revision: number;
  limit: number;
  sort_order: 'ASCEND' | 'DESCEND';
  sort_target: Exclude<keyof typeof TARGETS, 'LEASE'>;
  min_mod_revision: number;
  max_mod_revision: number;
  min_create_revision: number;
  max_create_revision: number;
  serializable: boolean;
  keys_only: boolean;
  count_only: boolean;
  compare: readonly Compare[];
  success: readonly Op<Request>[];
  failure: readonly Op<Request>[];
  physical: boolean;
  start_revision: number;
  progress_notify: boolean;
  filters: readonly ('NOPUT' | 'NODELETE')[];
  watch_id: number;
  fragment: boolean;
  linearizable: boolean;
  ID: number | string;
  TTL: number;
  keys: boolean;
  targetID: string;
  peerURLs: readonly string[];
  isLearner: boolean;
}>;

export interface Member extends Fields<{
  name: string;
  peerURLs: readonly string[];
  clientURLs: readonly string[];
  isLearner: boolean;
}> {
  readonly ID: string;
}

/** The fields of all replies. */
export type Reply = Fields<{
  header: Fields<{ cluster_id: string; member_id: string; revision: number; raft_term: number }>;
  kvs: readonly KeyValue[];
  more: boolean;
  count: number;
  prev_kv: KeyValue;
  prev_kvs: readonly KeyValue[];
  deleted: number;
  succeeded: boolean;
  responses: readonly Op<Reply>[];
  watch_id: number;
  created: boolean;
  canceled: boolean;
  compact_revision: number;
  events: readonly Event[];
  cancel_reason: string;
  fragment: boolean;
  ID: LeaseId;
  TTL: number;
  grantedTTL: number;
  error: string;
  keys: readonly string[];
  leases: readonly { readonly ID: LeaseId }[];
  hash: number;
  hash_revision: number;
  remaining_bytes: number;
  blob: string;
  version: string;
  dbSize: number;
  dbSizeInUse: number;
  leader: string;
  raftIndex: number;
  raftTerm: number;
  raftAppliedIndex: number;
  errors: readonly string[];
  isLearner: boolean;
  member: Member;
  members: readonly Member[];
}>;

/** As `range_end`, it leaves the range open. */
export const NO_END = '\0';
/** This range has every key. */
export const ALL = { key: '\0', range_end: NO_END } as const;

export const MAX_INT64 = 0x7fff_ffff_ffff_ffffn;
/** The number that is nearest to `MAX_INT64`, and stands for it. */
export const HIGHEST = Number(MAX_INT64);
/** The default of `--max-txn-ops`. */
export const MAX_TXN_OPS = 128;
export const MAX_TTL = 9_000_000_000;
