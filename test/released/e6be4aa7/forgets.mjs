// A class whose first node announces its choice before that is on its disk.
/** @type {import('schism').CreateNode<{ type: string, value: number }, number>} */
export default function createNode(host) {
  /** @type {number[]} */
  const decisions = [];
  async function choose() {
    const value = host.disk.read() ?? Math.floor(Math.random() * 1000);
    void host.disk.write(value);
    decisions[0] = await host.call('n2', { type: 'Chosen', value });
  }
  if (host.id === 'n1') setTimeout(() => void choose().catch(() => {}), 100);
  return {
    receive: (_from, { value }) => (decisions[0] = value),
    observe: () => ({ decisions }),
  };
}
