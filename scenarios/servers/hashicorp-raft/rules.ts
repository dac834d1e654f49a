/** What HashiCorp's Raft promises, besides Raft's five invariants and linearizable commands. */
import type { Rules } from 'schism/programs';

type Confirmed = { readonly after: number; readonly members: readonly string[] };

export const always: Rules = {
  'commands are applied once and in order': ({ raft = [] }) => {
    const member = raft.find((one) => 'disorder' in one);
    return member === undefined || `${member.id} has applied ${member['disorder'] as string}`;
  },
  // The extended Raft paper, Figure 13, steps 6 and 7.
  'a conflicting log is discarded': ({ raft = [] }) => {
    const member = raft.find((one) => 'kept' in one);
    return member === undefined || `${member.id} keeps ${member['kept'] as string}`;
  },
  'one index has one state': ({ raft = [] }) => {
    for (const { id, applied, digest } of raft) {
      const other = raft.find((one) => one['applied'] === applied && one['digest'] !== digest);
      if (other) return `${id} and ${other.id} differ after entry ${applied as number}`;
    }
    return true;
  },
};

export const eventually: Rules = {
  'a leader commits': ({ raft = [] }) => raft.some(({ confirmed }) => Boolean(confirmed)),
  'every member catches up': ({ raft = [] }) => {
    // Without a leader, the rule above is the one that fails.
    const leader = raft.find(({ role }) => role === 'leader');
    const { after = 0, members } = (leader?.['confirmed'] ?? {}) as Partial<Confirmed>;
    if (members === undefined) return leader === undefined;
    const late = raft.find(
      ({ id, applied = 0 }) => members.includes(id) && Number(applied) < after,
    );
    return late === undefined || `${late.id} has not applied entry ${after}`;
  },
  'every call of the operator returns': ({ raft = [] }) => {
    const member = raft.find(({ calls }) => Boolean(calls));
    return member === undefined || `${member.id} still waits for ${member['calls'] as string}`;
  },
};

export const sometimes: Rules = {
  'a snapshot is restored': ({ raft = [] }) => raft.some((one) => 'restored' in one),
  'the members change': ({ raft = [] }) =>
    raft.some(({ did = '' }) => /^(?:Add|Demote|Remove)/.test(did as string)),
  'leadership is transferred': ({ raft = [] }) =>
    raft.some(({ did = '' }) => (did as string).startsWith('Leadership')),
};
