/** The sequencer n1 signs the order of the commands. A message names its author by number. */

export const signsOnlyWithHost = true;

export default function createNode(host) {
  const numberOf = (node) => host.nodes.indexOf(node);
  const decisions = {};
  let next = 1;
  return {
    submit(command) {
      if (host.id !== 'n1') return;
      const order = {
        type: 'Order',
        slot: next++,
        value: JSON.stringify(command),
        replica: numberOf(host.id),
      };
      decisions[order.slot] = order.value;
      for (const peer of host.peers) host.send(peer, { ...order, signature: host.sign(order) });
    },
    receive(_, { signature, ...order }) {
      if (numberOf(signature.signer) !== order.replica || !host.verify(signature, order)) return;
      if (order.replica !== numberOf('n1')) return;
      decisions[order.slot] ??= order.value;
    },
    observe: () => ({ decisions, quorum: 3, role: host.id === 'n1' ? 'primary' : 'backup' }),
  };
}
