// A Raft whose leader appends an entry at each heartbeat. `mistake` selects a mutant.

/**
 * @typedef {{ term: number, log: { term: number }[], commitIndex: number }} Logged
 * @typedef {Logged & { role: string, votedFor: string | null }} State
 * @typedef {Logged & { type: string, rank: number, index: number }} Message
 * @typedef {object} Host
 * @property {string} self
 * @property {string[]} nodes
 * @property {string} mistake
 * @property {boolean} [adoptsLeader]
 * @property {(to: string, message: Partial<Message>) => void} send
 * @property {(leastMs: number, mostMs: number) => void} wait
 */

export const fresh = () => ({ role: 'follower', term: 0, votedFor: null, log: [], commitIndex: 0 });

/** @param {Logged} logged */
const rankOf = ({ log }) => 1000 * (log.at(-1)?.term ?? 0) + log.length;

/** @type {(state: State, host: Host) => void} */
export function onTimeout(state, host) {
  const peers = host.nodes.filter((node) => node !== host.self);
  if (state.role !== 'leader') {
    Object.assign(state, { role: 'candidate', term: state.term + 1, votedFor: host.self });
    for (const peer of peers)
      host.send(peer, { type: 'Ask', term: state.term, rank: rankOf(state) });
    host.wait(150, 250);
    return;
  }
  state.log = [...state.log, { term: state.term }];
  if (host.mistake === 'commits-alone') state.commitIndex = state.log.length;
  const { term, log, commitIndex } = state;
  for (const peer of peers) host.send(peer, { type: 'Append', term, log, commitIndex });
  host.wait(60, 60);
}

/**
 * There are three servers, so one reply makes a majority.
 * @type {(state: State, from: string, message: Message, host: Host) => void}
 */
export function onMessage(state, from, message, host) {
  const { type, term } = message;
  if (term < state.term) return;
  if (term > state.term) Object.assign(state, { role: 'follower', term, votedFor: null });
  if (type === 'Ask') {
    const votesAgain = host.mistake === 'votes-twice' && state.role === 'follower';
    if ((state.votedFor !== null && !votesAgain) || message.rank < rankOf(state)) return;
    state.votedFor = from;
    host.send(from, { type: 'Vote', term });
    host.wait(150, 250);
  } else if (type === 'Vote' && state.role === 'candidate') {
    state.role = 'leader';
    onTimeout(state, host);
  } else if (type === 'Append') {
    state.role = 'follower';
    if (host.adoptsLeader) state.votedFor = from;
    if (rankOf(message) > rankOf(state) || host.mistake === 'cuts-always') state.log = message.log;
    state.commitIndex = Math.max(state.commitIndex, message.commitIndex);
    host.send(from, { type: 'Appended', term, index: message.log.length });
    host.wait(150, 250);
  } else if (type === 'Appended' && state.role === 'leader') {
    state.commitIndex = Math.max(state.commitIndex, message.index);
  }
}
