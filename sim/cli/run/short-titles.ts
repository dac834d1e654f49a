/**
 * Titles that fit on one row of a narrow terminal, for the invariants that most runs list. Folded,
 * their full titles would take a dozen more rows.
 */
export const SHORT_TITLES: ReadonlyMap<string, string> = new Map([
  ['raft/leader-append-only', 'a leader only appends to its log'],
  ['raft/log-matching', 'logs agree up to any common entry'],
  ['raft/leader-completeness', 'new leaders have all committed entries'],
  ['raft/state-machine-safety', 'servers apply the same entries'],
  ['multi-paxos/agreement', 'a slot has one chosen value'],
  ['multi-paxos/validity', 'each value was proposed'],
  ['multi-paxos/integrity', 'a chosen value never changes'],
  ['multi-paxos/chosen-by-quorum', 'a quorum stores what is learned'],
  ['multi-paxos/one-proposal-a-ballot', 'a ballot has one value a slot'],
  ['pbft/agreement', 'correct replicas agree on each number'],
  ['pbft/validity', 'only signed requests are executed'],
  ['pbft/executed-once', 'no request is applied twice'],
  ['pbft/checkpoint-agreement', 'states are equal at each checkpoint'],
  ['pbft/executed-prefix', 'requests are executed in order'],
  ['history/linearizable', 'each operation appears atomic'],
]);
