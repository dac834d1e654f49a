/** A right class with signatures of its own passes: no lie may replay another run's. */
import { expect } from 'vitest';
import { classProject } from './project.ts';
import { slow } from '../helpers/slow.ts';

const { search } = classProject();

/** A broadcast from n1. A node decides a value that three nodes have signed with fixed keys. */
const NODE = `import { createHmac } from 'node:crypto';
const proofOf = (by, seq, value) => createHmac('sha256', by).update(seq + value).digest('hex');

export default ({ id, nodes, send, disk }) => {
  const state = disk.read() ?? { next: 1, voted: {}, decisions: {}, votes: {} };
  const save = () => disk.writeSync(state);
  const broadcast = (message) => nodes.forEach((to) => send(to, message));
  const role = id === 'n1' ? 'primary' : 'backup';
  return {
    observe: () => ({ view: 0, role, quorum: 3, decisions: state.decisions }),
    submit(command) {
      if (id !== 'n1') return;
      const seq = state.next++;
      save();
      broadcast({ type: 'Propose', seq, value: JSON.stringify(command) });
    },
    receive(from, message) {
      const { type, seq, value, by, proof, votes } = message;
      if (!Number.isInteger(seq) || seq < 1 || typeof value !== 'string') return;
      const isValid = (vote) =>
        nodes.includes(vote?.by) && vote.proof === proofOf(vote.by, seq, value);
      if (type === 'Propose' && from === 'n1' && !(seq in state.voted)) {
        state.voted[seq] = value;
        save();
        send('n1', { type: 'Vote', seq, value, by: id, proof: proofOf(id, seq, value) });
      } else if (type === 'Vote' && id === 'n1' && isValid(message)) {
        const got = (state.votes[seq + value] ??= {});
        got[by] = { by, proof };
        const all = Object.values(got);
        if (all.length === 3) broadcast({ type: 'Decide', seq, value, votes: all });
      } else if (type === 'Decide' && Array.isArray(votes) && !(seq in state.decisions)) {
        if (new Set(votes.filter(isValid).map((vote) => vote.by)).size < 3) return;
        state.decisions[seq] = value;
        save();
      }
    },
  };
};`;

slow('attacks by its Byzantine leader find no violation', async () => {
  const fields = { cluster_config: { nodes: 4 }, network_assumptions: { byzantine: ['n1'] } };
  const { code, text } = await search(NODE, fields, ['--strategy', 'attack', '-n100']);
  expect(code, text).toBe(0);
});
