// A Raft that votes for every candidate of a term.
import { paperRules, raft } from 'schism/protocols/raft';

export const protocol = raft({ ...paperRules, voteIsFree: () => true });
