// A class whose first node announces its decision only once, so a node that misses it stalls.
export default function createNode(host) {
  const decisions = host.disk.read() ?? [];
  function decide() {
    decisions[0] = 7;
    host.disk.writeSync(decisions);
  }
  function announce() {
    decide();
    for (const node of host.nodes.slice(1)) host.send(node, { type: 'Decided' });
  }
  const role = host.id === 'n1' ? 'leader' : 'follower';
  return {
    submit: () => void (role === 'leader' && decisions.length === 0 && announce()),
    receive: decide,
    observe: () => ({ role, term: 1, quorum: 2, decisions }),
  };
}
