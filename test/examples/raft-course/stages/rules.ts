// Given: what the stages require beside the five properties of Figure 3.

type Programs = { raft?: Record<string, unknown>[] };
type Rules = Record<string, (all: Programs, time: { sinceFaultMs: number }) => boolean | string>;

/** Eight election timeouts. A correct Raft needs one or two. */
const SETTLED_MS = 2400;

export const always: Rules = {
  'a leader stays': ({ raft = [] }, { sinceFaultMs }) => {
    if (sinceFaultMs < SETTLED_MS) return true;
    const calm = `the network has had no fault for ${SETTLED_MS} ms`;
    const candidate = raft.find(({ role }) => role === 'candidate');
    if (candidate !== undefined) return `${String(candidate['id'])} is a candidate, but ${calm}`;
    const leaders = raft.filter(({ role }) => role === 'leader').length;
    return leaders === 1 || `${leaders} servers are leader, but ${calm}`;
  },
  'equal logs give equal counters': ({ raft = [] }) =>
    raft.every((a) =>
      raft.every((b) => a['lastApplied'] !== b['lastApplied'] || a['counter'] === b['counter']),
    ),
  'applied entries are compacted': ({ raft = [] }) =>
    raft.every(({ lastApplied, snapshot }) => {
      const { lastIncludedIndex = 0 } = (snapshot ?? {}) as { lastIncludedIndex?: number };
      return Number(lastApplied) - lastIncludedIndex <= 10;
    }),
};

export const eventually: Rules = {
  'every server catches up': ({ raft = [] }) =>
    raft.every(
      ({ lastApplied, counter }) => lastApplied === raft[0]?.['lastApplied'] && counter !== 0,
    ),
};
