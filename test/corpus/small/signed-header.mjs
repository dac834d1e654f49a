/**
 * The primary n1 orders commands, and three votes decide. A replica that has decided tells the
 * others. A signature covers the header that lies beside it.
 */

export const signsOnlyWithHost = true;

export default function createNode({ id, nodes, send, sign, verify }) {
  const decisions = {};
  const voted = new Set();
  const backers = new Map();
  let slots = 0;

  function broadcast(type, slot, value) {
    const header = { type, slot, value };
    const sender = { id, signature: sign(header) };
    for (const to of nodes) send(to, { type, header, sender });
  }

  function count(from, { type, slot, value }) {
    const key = JSON.stringify([type, slot, value]);
    backers.set(key, (backers.get(key) ?? new Set()).add(from));
    return backers.get(key).size;
  }

  return {
    submit(command) {
      if (id === nodes[0]) broadcast('Propose', ++slots, `${command.key}=${command.value}`);
    },
    receive(from, message) {
      const { signature } = message.sender;
      if (!verify(signature, message.header) || signature.signer !== from) return;
      const { type, slot, value } = message.header;
      if (type === 'Propose' && from === nodes[0] && !voted.has(slot)) {
        voted.add(slot);
        broadcast('Vote', slot, value);
      }
      const needed = { Vote: 3, Decided: 2 }[type];
      if (count(from, message.header) >= needed && !(slot in decisions)) {
        decisions[slot] = value;
        broadcast('Decided', slot, value);
      }
    },
    observe: () => ({
      decisions,
      view: 0,
      quorum: 3,
      role: id === nodes[0] ? 'primary' : 'backup',
    }),
  };
}
