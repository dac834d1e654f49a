/** Judges the replies to an operator's commands. */
import { createHash } from 'node:crypto';
import { HIGHEST, type Reply } from '../api.ts';
import { text } from '../codec.ts';
import { callText, type Call, type History } from './history.ts';

const SHA256_BYTES = 32;
const MOST_EMPTY_CHUNKS = 100;
/** The database consists of pages of this size, or of a multiple of it. */
const PAGE_BYTES = 4096;
/** A member reads these one after another, so they need not fit each other. */
const ALWAYS_IN_STATUS = [
  'version',
  'dbSize',
  'dbSizeInUse',
  'raftIndex',
  'raftTerm',
  'raftAppliedIndex',
] as const;

export class Operator {
  private readonly history: History;
  private readonly isAlone: boolean;
  private readonly hashes = new Map<string, Call>();
  private readonly statuses: Call[] = [];
  /** The revisions of the compactions that may take effect. */
  private readonly compactions = new Map<Call, number>();

  constructor(history: History, members: readonly string[]) {
    this.isAlone = members.length === 1;
    this.history = history;
  }

  asked(call: Call): void {
    const { revision = 0 } = call.request;
    if (call.method !== 'Compact' || revision === HIGHEST) return;
    this.compactions.set(call, revision);
    this.history.compaction.requested = Math.max(0, ...this.compactions.values());
  }

  answered(call: Call, reply: Reply): void {
    if (call.method === 'Compact') this.checkCompaction(call, reply);
    if (call.method === 'HashKV') this.checkHash(call, reply);
    if (call.method === 'Status') this.checkStatus(call, reply);
  }

  failed(call: Call, error: string): void {
    if (call.method !== 'Compact' || !/has been compacted|future revision/.test(error)) return;
    const { history } = this;
    const { revision = 0 } = call.request;
    const claim = `${callText(call)} failed with "${error}"`;
    this.compactions.delete(call);
    history.compaction.requested = Math.max(0, ...this.compactions.values());
    if (error.includes('future') && revision <= call.floor.value)
      history.breachFloor(call, 'Compact is stale', claim);
    if (error.includes('compacted') && revision > history.compaction.requested)
      history.breach(
        'compaction',
        'Compact fails needlessly',
        `${claim}, but no other request asked for that compaction`,
      );
  }

  private checkCompaction(call: Call, { header }: Reply): void {
    const { history } = this;
    const { revision = 0 } = call.request;
    if (call.compacted > 0 && revision <= call.compacted)
      history.breach(
        'compaction',
        'Compact succeeds twice',
        `${callText(call)} succeeds after the compaction at ${call.compacted}`,
      );
    if (revision > (header?.revision ?? 0))
      history.breach(
        'compaction',
        'a future revision is compacted',
        `${callText(call)} succeeds at revision ${header?.revision}`,
      );
    history.compaction.confirmed = Math.max(history.compaction.confirmed, revision);
  }

  private checkHash(call: Call, reply: Reply): void {
    const { history } = this;
    const { hash, compact_revision: compacted = 0 } = reply;
    const revision = call.request.revision || (reply.header?.revision ?? 0);
    if (compacted > 0 && ![...this.compactions.values()].includes(compacted))
      history.breach(
        'compaction',
        'HashKV.compact_revision',
        `${callText(call)} gets ${text(reply)}, but no request asked for that compaction`,
      );
    if ((reply.hash_revision ?? revision) !== revision)
      history.breach('equal-hashes', 'hash_revision', `${callText(call)} gets ${text(reply)}`);
    const span = `${compacted} ${revision}`;
    const first = this.hashes.get(span) ?? call;
    this.hashes.set(span, first);
    if (first.reply?.hash === hash) return;
    const both = `${callText(call)} is ${hash}, but was ${first.reply?.hash} at ${first.member}`;
    history.when([revision], () => {
      const key = `a revision ${history.stateAt(revision).length > 0 ? 'with' : 'without'} keys`;
      history.breach(
        'equal-hashes',
        key,
        `${both}, both with compact_revision=${compacted}, for ${key}`,
      );
    });
  }

  private checkStatus(call: Call, reply: Reply): void {
    const wrong = (field: string): void =>
      this.history.breach(
        'status',
        field,
        `${callText(call)} gets ${text(reply)}, with a wrong or missing ${field}`,
      );
    for (const field of ALWAYS_IN_STATUS) if (!reply[field]) wrong(field);
    for (const field of ['dbSize', 'dbSizeInUse'] as const)
      if ((reply[field] ?? 0) % PAGE_BYTES !== 0) wrong(field);
    const served = call.served.get(call.member);
    const least = served ? this.leastIndexAfter(served) : 0;
    if ((reply.raftIndex ?? 0) < least) wrong('raftIndex');
    // The reference does not promise that this index counts a snapshot from the leader.
    if (this.isAlone && (reply.raftAppliedIndex ?? 0) < least) wrong('raftAppliedIndex');
    if ((reply.raftTerm ?? 0) < (served?.reply?.header?.raft_term ?? 0)) wrong('raftTerm');
    this.statuses.push(call);
    if (reply.isLearner) wrong('isLearner');
    // The workload stays far below the quota, so no alarm is due.
    if (text(reply.errors ?? []) !== text(reply.leader ? [] : ['etcdserver: no leader']))
      wrong('errors');
  }

  /** A linearizable reply needs an entry for each write, and all that any member had applied. */
  private leastIndexAfter({ sentAt, reply }: Call): number {
    const applied = this.statuses
      .filter(({ answeredAt = Infinity }) => answeredAt < sentAt)
      .map((status) => status.reply?.raftAppliedIndex ?? 0);
    return Math.max((reply?.header?.revision ?? 1) - 1, ...applied);
  }

  /** Judges the chunks so far. */
  isSnapshotStuck({ member }: Call, chunks: readonly Reply[]): boolean {
    const empty = chunks.length - 1 - chunks.findLastIndex(({ blob }) => blob);
    if (empty <= MOST_EMPTY_CHUNKS) return false;
    this.history.breach(
      'snapshot-ends',
      'empty chunks',
      `the snapshot of ${member} sends over ${MOST_EMPTY_CHUNKS} empty chunks in a row, with ${text(chunks.at(-1))}`,
    );
    return true;
  }

  checkSnapshot({ member }: Call, chunks: readonly Reply[]): void {
    const bytes = Buffer.from(chunks.map(({ blob }) => blob).join(''), 'latin1');
    const sum = createHash('sha256').update(bytes.subarray(0, -SHA256_BYTES)).digest();
    if (!sum.equals(bytes.subarray(-SHA256_BYTES)))
      return this.history.breach(
        'snapshot-checksum',
        'blob',
        `the snapshot of ${member} does not end with its SHA-256`,
      );
    let left = bytes.length - SHA256_BYTES;
    for (const { blob = '', remaining_bytes: announced = 0 } of chunks) {
      left = Math.max(0, left - blob.length);
      if (announced !== left)
        this.history.breach(
          'snapshot-checksum',
          'remaining_bytes',
          `the snapshot of ${member} announces ${announced} more bytes, but ${left} follow`,
        );
    }
  }
}
