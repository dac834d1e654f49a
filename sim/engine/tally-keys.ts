/** What a search counts about its runs. The verdict depends on these keys, so they are typed. */

/**
 * `us`: virtual time. `cut`: runs that used up `max_events`. `searched`: runs of a search. `lied`:
 * runs in which a Byzantine node misbehaved.
 */
export type TallyName =
  | ('runs' | 'us' | 'cut' | 'searched' | 'lied' | 'stalled' | 'stopping' | 'conclusive')
  | 'call returned'
  | `machine ${'watched' | 'applied' | 'changed' | 'compared'}`;

/**
 * Counted by a second word: `fault KIND`, `missed KIND` (it hit no node), `entry INDEX` (of the
 * timeline), `operation OUTCOME`, `open ID` (runs that left an invariant untested), and so on.
 * `coded raft`: runs in which Raft's five invariants were on. `lacks raft term`: a term was lost.
 * `coded known INDEX`: runs with the failure of that entry of `known`.
 * `coded doubt INDEX ABOUT NAME`: those of them with that `Doubt`.
 * `coded list PROGRAM.FIELD`: a rule has read the field of the list, and not of an instance.
 * `coded misread PROGRAM.FIELD`: such a rule has failed, which was not reported.
 * `coded exit CAUSE`: a server's own exits. The list is released, so it gets no further word.
 */
export type TallyGroup =
  | ('fault' | 'missed' | 'entry' | 'operation' | 'open' | 'engine' | 'inconclusive')
  | ('status' | 'unanswered' | 'silent' | 'late' | 'read' | 'shown' | 'unnoted' | 'lacks')
  | ('coded' | 'unfit' | 'malformed' | 'unreached' | 'early');

export type TallyKey = TallyName | `${TallyGroup} ${string}`;
