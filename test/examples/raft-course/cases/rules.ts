// Given: turns what the peers have noticed into a failure.

type Shown = Partial<Record<string, string | number | boolean | null>>;
type Rule = (programs: { raft: Shown[]; peers: Shown[] }) => boolean | string;

export const always: Record<string, Rule> = {
  'does nothing forbidden': ({ peers: [peers] }) => peers?.['mistake']?.toString() ?? true,
  'does what is required': ({ peers: [peers] }) => peers?.['omission']?.toString() ?? true,
  'commits only what is safe': ({ raft: [raft], peers: [peers] }) =>
    Number(raft?.['commitIndex'] ?? 0) <= Number(peers?.['mayCommit'] ?? Infinity) ||
    `raft has committed index ${raft?.['commitIndex']}, but ${peers?.['because']}`,
  'applies each entry once': ({ raft: [raft], peers: [peers] }) =>
    peers?.['onlyAdds'] !== true ||
    raft?.['counter'] === raft?.['lastApplied'] ||
    `raft has applied ${raft?.['lastApplied']} entries that each add 1, ` +
      `but its counter is ${raft?.['counter']}`,
};
