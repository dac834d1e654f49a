/** Raft's Election Safety property. */
import type { Rules } from 'schism/programs';

export const always: Rules = {
  'at most one server leads in a term': ({ raft = [] }) => {
    const leaders = raft.filter(({ leads }) => leads === true);
    const [one, other] = leaders.filter(({ id, term }) =>
      leaders.some((rival) => rival.id !== id && rival['term'] === term),
    );
    return one === undefined || `${one.id} and ${other?.id} lead term ${one['term']}`;
  },
};
