/** The released type of `NodeKind.tally`, which cannot change. Other code uses `RunFact`. */

type TallyName =
  | ('runs' | 'us' | 'cut' | 'searched' | 'lied' | 'stalled' | 'stopping' | 'conclusive')
  | 'call returned'
  | `machine ${'watched' | 'applied' | 'changed' | 'compared'}`;

type TallyGroup =
  | ('fault' | 'missed' | 'entry' | 'operation' | 'open' | 'engine' | 'inconclusive')
  | ('status' | 'unanswered' | 'silent' | 'late' | 'read' | 'shown' | 'unnoted' | 'lacks')
  | ('coded' | 'unfit' | 'malformed' | 'unreached' | 'early');

export type TallyKey = TallyName | `${TallyGroup} ${string}`;
