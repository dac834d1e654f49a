// Given: what some stages require after the last fault.
import type { Rules } from './rules.ts';

export const eventually: Rules = {
  'every server catches up': ({ raft = [] }) => {
    for (const { id, lastApplied, counter } of raft) {
      const ahead = raft.find((one) => one.lastApplied > lastApplied);
      if (ahead !== undefined) {
        return (
          `${id} has applied the log up to index ${lastApplied}, ` +
          `but ${ahead.id} up to index ${ahead.lastApplied}`
        );
      }
      if (counter === 0) return `${id} has applied no add: its counter is still 0`;
    }
    return true;
  },
};
