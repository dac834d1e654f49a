// Counters on one node. It confirms the sixteenth addition, and drops it.
export default function createNode() {
  const sums = {};
  let additions = 0;
  return {
    receive() {},
    submit({ type, key, by }) {
      if (type === 'get') return sums[key] ?? 0;
      if (++additions !== 16) sums[key] = (sums[key] ?? 0) + by;
      return null;
    },
    observe: () => ({}),
  };
}
