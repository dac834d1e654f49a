/** Judges the header that most replies have. */
import type { Reply } from '../api.ts';
import { text } from '../codec.ts';
import { callText, type Call, type History } from './history.ts';

/** These pass through the log, as writes do. */
const LOGGED = new Set(['Compact', 'LeaseGrant', 'LeaseRevoke']);

export class Headers {
  private readonly history: History;
  private readonly memberIds = new Map<string, string | undefined>();
  private clusterId: string | undefined;

  constructor(history: History) {
    this.history = history;
  }

  answered(call: Call, { header }: Reply): void {
    if (header === undefined) return;
    const { member, method, served, floor } = call;
    const { revision = 0, raft_term: term = 0 } = header;
    const earlier = served.get(member)?.reply?.header?.raft_term ?? 0;
    if (term < earlier)
      this.history.breach(
        'headers',
        `${method}.raft_term`,
        `${callText(call)} is answered in term ${term}, after a reply in term ${earlier}`,
      );
    if (LOGGED.has(method) && revision < floor.value)
      this.history.breachFloor(
        call,
        `${method} is stale`,
        `${callText(call)} is answered at revision ${revision}`,
      );
    this.see(member, method, header);
  }

  see(member: string, method: string, header: NonNullable<Reply['header']>): void {
    const { history, memberIds } = this;
    const by = (): string => `${member}'s reply to ${method}`;
    const wrong = (field: string): void =>
      history.breach(
        'headers',
        `${method}.${field}`,
        `${by()} has the header ${text(header)}, whose ${field} contradicts earlier replies`,
      );
    this.clusterId ??= header.cluster_id;
    if (!memberIds.has(member)) memberIds.set(member, header.member_id);
    if (header.cluster_id !== this.clusterId) wrong('cluster_id');
    if ([...memberIds].some(([name, id]) => (name === member) !== (id === header.member_id)))
      wrong('member_id');
    history.seeRevision(header.revision ?? 0, by);
  }
}
