// Given: what the stages require beside the five properties of Figure 3.

type Rules = Record<string, (programs: { raft?: Record<string, unknown>[] }) => boolean>;

export const always: Rules = {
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
