/** The normal case of PBFT, on authenticated links. n1 is the primary. */

class Replica {
  decisions = {};
  #slots = {};
  #next = 1;

  constructor(host) {
    this.host = host;
  }

  request(value) {
    if (this.host.id === 'n1') this.#broadcast({ type: 'PrePrepare', slot: this.#next++, value });
  }

  receive(from, { type, slot, value }) {
    const state = (this.#slots[slot] ??= { value: null, isPrepared: false, votes: [] });
    if (type !== 'PrePrepare') {
      if (state.votes.some((one) => one.from === from && one.type === type)) return;
      state.votes.push({ from, type, value });
    } else if (from === 'n1' && state.value === null) {
      state.value = value;
      this.#broadcast({ type: 'Prepare', slot, value });
    }
    const hasQuorum = (phase) =>
      state.votes.filter((one) => one.type === phase && one.value === state.value).length >= 3;
    if (!state.isPrepared && hasQuorum('Prepare')) {
      state.isPrepared = true;
      this.#broadcast({ type: 'Commit', slot, value: state.value });
    }
    if (state.isPrepared && hasQuorum('Commit')) this.decisions[slot] = state.value;
  }

  #broadcast(message) {
    for (const peer of this.host.peers) this.host.send(peer, message);
    this.receive(this.host.id, message);
  }
}

export default function createNode(host) {
  const replica = new Replica(host);
  return {
    receive: (from, message) => replica.receive(from, message),
    submit: ({ key, value }) => replica.request(`${key}=${value}`),
    observe: () => ({
      decisions: replica.decisions,
      role: host.id === 'n1' ? 'primary' : 'backup',
      view: 0,
      quorum: 3,
    }),
  };
}
