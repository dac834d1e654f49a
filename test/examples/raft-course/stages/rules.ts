// Given: what the stages require beside the five properties of Figure 3.
import type { Role, Snapshot } from '../types.ts';

/** What a server reports. */
interface Server {
  readonly id: string;
  readonly role: Role;
  readonly lastApplied: number;
  readonly counter: number;
  readonly snapshot: Snapshot | null;
}

type Programs = { raft?: Server[] };
export type Rules = Record<
  string,
  (all: Programs, time: { sinceFaultMs: number }) => boolean | string
>;

/** Eight election timeouts. A correct Raft needs one or two. */
const SETTLED_MS = 2400;
/** The applied entries that a log may hold. The stages ask for a snapshot after three. */
const MOST_KEPT = 10;

export const always: Rules = {
  'a leader stays': ({ raft = [] }, { sinceFaultMs }) => {
    if (sinceFaultMs < SETTLED_MS) return true;
    const calm = `the network has had no fault for ${SETTLED_MS} ms`;
    const candidate = raft.find(({ role }) => role === 'candidate');
    if (candidate !== undefined) return `${candidate.id} is a candidate, but ${calm}`;
    const leaders = raft.filter(({ role }) => role === 'leader').length;
    return leaders === 1 || `${leaders} servers are leader, but ${calm}`;
  },
  'equal logs give equal counters': ({ raft = [] }) => {
    for (const { id, lastApplied, counter } of raft) {
      const other = raft.find((one) => one.lastApplied === lastApplied && one.counter !== counter);
      if (other === undefined) continue;
      return (
        `${id} and ${other.id} have both applied the log up to index ${lastApplied}, ` +
        `but their counters are ${counter} and ${other.counter}`
      );
    }
    return true;
  },
  'applied entries are compacted': ({ raft = [] }) => {
    for (const { id, lastApplied, snapshot } of raft) {
      const kept = lastApplied - (snapshot?.lastIncludedIndex ?? 0);
      if (kept <= MOST_KEPT) continue;
      return `${id} has applied ${kept} entries that are in no snapshot (§7)`;
    }
    return true;
  },
};
