// A class whose first node may choose before it has read its earlier choice.
/** @typedef {{ type: string, value: number }} Message */

/**
 * @param {import('schism').SimulatedHost<Message, number>} host
 * @returns {import('schism').HostedNode<Message>}
 */
export default function createNode(host) {
  /** @type {number[]} */
  const decisions = [];
  /** @type {number | null | undefined} */
  let stored;
  async function choose() {
    const value = stored ?? Math.floor(Math.random() * 1000);
    await host.disk.write(value);
    decisions[0] = value;
    host.send('n2', { type: 'Chosen', value });
  }
  void host.disk.readAsync().then((value) => (stored = value));
  if (host.id === 'n1') setTimeout(() => void choose(), 100);
  return {
    receive: (_from, { value }) => void (decisions[0] = value),
    observe: () => ({ decisions }),
  };
}
