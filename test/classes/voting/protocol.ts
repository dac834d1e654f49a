/** The built-in Multi-Paxos as a user's protocol that shows its votes. */
import { multiPaxos, paperRules, type MultiPaxosState } from 'schism/protocols/multi-paxos';

const original = multiPaxos(paperRules);

function listed(slots: MultiPaxosState['accepted']) {
  return slots.range(slots.base + 1, slots.last);
}

export const protocol: typeof original = {
  ...original,
  observe: (state) => ({
    ...original.observe(state),
    decisions: Object.fromEntries(listed(state.chosen).map(({ slot, value }) => [slot, value])),
    accepted: Object.fromEntries(listed(state.accepted).map((vote) => [vote.slot, vote])),
    promised: state.promised,
    compacted: state.accepted.base,
  }),
};
