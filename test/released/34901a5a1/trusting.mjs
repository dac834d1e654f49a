// A class whose nodes decide whatever the first node has signed for them.
export default function createNode(host) {
  const decisions = [];
  function propose() {
    const header = { slot: 1, value: 7 };
    const proposal = { type: 'Propose', header, signature: host.sign(header) };
    for (const node of host.nodes.slice(1)) host.send(node, proposal);
  }
  if (host.id === 'n1') setTimeout(propose, 50);
  return {
    receive(from, { header, signature }) {
      if (from === 'n1' && host.verify(signature, header)) decisions[0] ??= header.value;
    },
    observe: () => ({ decisions }),
  };
}
