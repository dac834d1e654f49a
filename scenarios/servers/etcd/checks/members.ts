/** Judges the lists of members in replies. */
import type { Member, Reply } from '../api.ts';
import { text } from '../codec.ts';
import { callText, type Call, type History } from './history.ts';

export class Members {
  private readonly history: History;
  /** By ID: when it was first listed, and how. */
  private readonly listed = new Map<string, { readonly since: number; readonly first: Member }>();
  private readonly calls: Call[] = [];

  constructor(history: History) {
    this.history = history;
  }

  asked(call: Call): void {
    if (call.method.startsWith('Member')) this.calls.push(call);
  }

  answered(call: Call, { members = [], member: added }: Reply): void {
    const { history, listed } = this;
    // A change passes through the log. A list may be stale, since 3.4 ignores `linearizable`.
    const asOf =
      call.method === 'MemberList' ? (call.served.get(call.member)?.sentAt ?? 0) : call.sentAt;
    for (const member of added ? [added, ...members] : members) {
      if (!listed.has(member.ID)) listed.set(member.ID, { since: history.now, first: member });
      const field = this.wrongField(member, asOf);
      const after = this.changes('MemberUpdate', member.ID).length > 0 ? ' after MemberUpdate' : '';
      if (field)
        history.breach(
          'membership',
          field + after,
          `${callText(call)} lists ${text(member)} with the wrong ${field}${after}`,
        );
    }
    for (const [id, { since }] of listed) {
      const isThere = members.some(({ ID }) => ID === id);
      const removals = this.changes('MemberRemove', id);
      if (isThere && removals.some(({ answeredAt = Infinity }) => answeredAt < asOf))
        history.breach(
          'membership',
          'a removed member is listed',
          `${callText(call)} lists ${id}, whose removal was confirmed`,
        );
      if (!isThere && since < asOf && removals.length === 0)
        history.breach(
          'membership',
          'a member is missing',
          `${callText(call)} does not list ${id}, which no request removed`,
        );
    }
  }

  private changes(method: string, id: string): Call[] {
    return this.calls.filter(
      (one) => one.method === method && (one.reply?.member ?? one.request).ID === id,
    );
  }

  private wrongField(member: Member, asOf: number): keyof Member | undefined {
    const [addition] = this.changes('MemberAdd', member.ID);
    if (addition === undefined) {
      // No request changes a member that runs. Only it has client URLs, once it has announced them.
      const { first, since = Infinity } = this.listed.get(member.ID) ?? {};
      if (!first?.clientURLs || since >= asOf) return undefined;
      const fields = ['name', 'peerURLs', 'clientURLs', 'isLearner'] as const;
      return fields.find((field) => text(member[field]) !== text(first[field]));
    }
    if (member.name) return 'name';
    if (member.clientURLs) return 'clientURLs';
    // An added member never starts, so it never catches up, and etcd must not promote it.
    if (Boolean(member.isLearner) !== Boolean(addition.request.isLearner)) return 'isLearner';
    const writes = [addition, ...this.changes('MemberUpdate', member.ID)];
    const isReplaced = ({ answeredAt: ended = Infinity }: Call): boolean =>
      writes.some(({ sentAt, answeredAt = Infinity }) => ended < sentAt && answeredAt < asOf);
    const isCurrent = writes.some(
      (one) => !isReplaced(one) && text(one.request.peerURLs) === text(member.peerURLs),
    );
    return isCurrent ? undefined : 'peerURLs';
  }
}
