/** Judges the replies to an operator's commands. */
import { createHash } from 'node:crypto';
import type { Reply } from '../api.ts';
import { callText, type Call, type History } from './history.ts';

const SHA256_BYTES = 32;

export class Operator {
  private readonly history: History;
  private readonly hashes = new Map<string, Call>();
  /** By member: when it was first listed, and when its removal was confirmed. */
  private readonly listed = new Map<string, number>();
  private readonly removed = new Map<unknown, number>();
  private readonly leaving = new Set<unknown>();

  constructor(history: History) {
    this.history = history;
  }

  asked({ method, request: { ID, revision = 0 } }: Call): void {
    const { compaction } = this.history;
    if (method === 'MemberRemove') this.leaving.add(ID);
    if (method === 'Compact') compaction.requested = Math.max(compaction.requested, revision);
  }

  answered(call: Call, reply: Reply): void {
    const [{ method, request }, { compaction }] = [call, this.history];
    if (method === 'Compact')
      compaction.confirmed = Math.max(compaction.confirmed, request.revision ?? 0);
    if (method === 'HashKV') this.checkHash(call, reply);
    if (method === 'Snapshot') this.checkSnapshot(call, reply);
    if (method.startsWith('Member')) this.checkMembers(call, reply);
  }

  private checkHash(call: Call, { hash, compact_revision: compacted }: Reply): void {
    const span = `${compacted} ${call.request.revision}`;
    const first = this.hashes.get(span) ?? call;
    this.hashes.set(span, first);
    if (first.reply?.hash === hash) return;
    const both = `${callText(call)} is ${hash}, but was ${first.reply?.hash} at ${first.member}`;
    const { length } = this.history.stateAt(call.request.revision ?? 0);
    this.history.breach(
      'equal-hashes',
      `${both}, both with compact_revision=${compacted}; ${length} keys are known at that revision`,
    );
  }

  private checkSnapshot({ member }: Call, { blob = '' }: Reply): void {
    const bytes = Buffer.from(blob, 'latin1');
    const sum = createHash('sha256').update(bytes.subarray(0, -SHA256_BYTES)).digest();
    if (!sum.equals(bytes.subarray(-SHA256_BYTES)))
      this.history.breach(
        'snapshot-checksum',
        `the snapshot of ${member} does not end with its SHA-256`,
      );
  }

  private checkMembers(call: Call, { members = [] }: Reply): void {
    const [{ method, request, sentAt }, { history }] = [call, this];
    for (const { ID } of members) if (!this.listed.has(ID)) this.listed.set(ID, history.now);
    // A list may be stale, whereas a change passes through the log.
    if (method === 'MemberList') return;
    if (method === 'MemberRemove') this.removed.set(request.ID, history.now);
    for (const [id, since] of this.listed) {
      const isThere = members.some(({ ID }) => ID === id);
      if (isThere && (this.removed.get(id) ?? Infinity) < sentAt)
        history.breach('membership', `${callText(call)} lists ${id}, whose removal was confirmed`);
      if (!isThere && since < sentAt && !this.leaving.has(id))
        history.breach(
          'membership',
          `${callText(call)} does not list ${id}, which no request removed`,
        );
    }
  }
}
