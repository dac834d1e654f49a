// A class that stores its choice, and chooses again after a restart.
export default function createNode(host) {
  const decisions = [];
  function choose() {
    const value = Math.floor(Math.random() * 1000);
    host.disk.writeSync(value);
    decisions[0] = value;
    for (const node of host.nodes.slice(1)) host.send(node, { type: 'Chosen', value });
  }
  if (host.id === 'n1') setTimeout(choose, 100);
  return {
    receive: (_from, { value }) => void (decisions[0] = value),
    observe: () => ({ decisions }),
  };
}
