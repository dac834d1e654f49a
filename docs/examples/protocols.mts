/** Raft with one rule replaced: a server votes for any log. */
import { paperRules, raft } from 'schism/protocols/raft';

export const protocol = raft({ ...paperRules, isUpToDate: () => true });
