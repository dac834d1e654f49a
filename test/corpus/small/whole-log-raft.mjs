/** A Raft whose leader sends its whole log in each message. */

export default function createNode({ id, nodes, peers, send, disk }) {
  const state = disk.read() ?? { term: 0, votedFor: null, log: [] };
  const stored = new Map();
  const votes = new Set();
  let role = 'follower';
  let commitIndex = 0;
  let timer;
  const save = () => disk.writeSync(state);
  const tell = (to, message) => send(to, { ...message, term: state.term });
  const lastTerm = () => state.log.at(-1)?.term ?? 0;

  function follow() {
    role = 'follower';
    clearTimeout(timer);
    timer = setTimeout(campaign, 300 * (1 + Math.random()));
  }

  function campaign() {
    follow();
    role = 'candidate';
    Object.assign(state, { term: state.term + 1, votedFor: id });
    save();
    votes.clear();
    for (const to of peers)
      tell(to, { type: 'RequestVote', lastIndex: state.log.length, lastTerm: lastTerm() });
  }

  function lead() {
    role = 'leader';
    stored.clear();
    append(null);
  }

  function append(command) {
    state.log.push({ term: state.term, command });
    save();
    beat();
  }

  function beat() {
    clearTimeout(timer);
    timer = setTimeout(beat, 100);
    for (const to of peers) tell(to, { type: 'Append', log: state.log, commit: commitIndex });
  }

  function receive(from, message) {
    const { type, term } = message;
    if (term > state.term) {
      Object.assign(state, { term, votedFor: null });
      save();
      if (role !== 'follower') follow();
    }
    if (term < state.term) {
      if (type === 'Append') tell(from, { type: 'Refused' });
    } else if (type === 'RequestVote') {
      const ahead = message.lastTerm - lastTerm() || message.lastIndex - state.log.length;
      if (ahead < 0 || (state.votedFor ?? from) !== from) return;
      state.votedFor = from;
      save();
      tell(from, { type: 'Vote' });
      follow();
    } else if (type === 'Vote' && role === 'candidate') {
      if (2 * (votes.add(from).size + 1) > nodes.length) lead();
    } else if (type === 'Append') {
      follow();
      if (message.log.some((entry, i) => state.log[i]?.term !== entry.term)) {
        state.log = message.log;
        save();
      }
      commitIndex = Math.max(commitIndex, message.commit);
      tell(from, { type: 'Stored', index: message.log.length });
    } else if (type === 'Stored' && role === 'leader') {
      const { index } = message;
      stored.set(from, Math.max(index, stored.get(from) ?? 0));
      const copies = 1 + [...stored.values()].filter((one) => one >= index).length;
      if (2 * copies > nodes.length && state.log[index - 1].term === term)
        commitIndex = Math.max(commitIndex, index);
    }
  }

  follow();
  return {
    receive,
    submit(command) {
      if (role !== 'leader') return false;
      append(command);
    },
    observe: () => ({ role, ...state, commitIndex, electorates: [nodes] }),
  };
}
