/** Mutants: snapshots that do not add up. */
import { withMutants, type RuleMutant } from '../common/index.ts';
import { consistentCut, paperRules, type ConsistentCut, type CutRules } from './index.ts';

export const cutMutants: readonly RuleMutant<CutRules>[] = [
  {
    id: 'cut-forgets-channels',
    description: "A snapshot records each node's balance, but not the money in flight.",
    violates: ['consistent-cut/total'],
    needs: [],
    minNodes: 2,
    sources: ['Chandy and Lamport 1985, §2.2 (the single-token system)'],
    rules: { isInFlight: () => false },
    script: {
      nodes: 2,
      steps: [
        'request n2 pay to=n1 amount=10',
        'request n1 snapshot',
        'deliver n2<-n1 Parcel marker',
        'deliver n1<-n2 Parcel payment',
        'deliver n1<-n2 Parcel marker',
      ],
    },
  },
  {
    id: 'cut-counts-late-money',
    description: 'Money that was sent after a marker is recorded as in flight.',
    violates: ['consistent-cut/total'],
    needs: [],
    minNodes: 3,
    sources: ['Chandy and Lamport 1985, §3.1 (the marker ends the state of its channel)'],
    rules: { isInFlight: (open) => open.length > 0 },
    script: {
      nodes: 3,
      steps: [
        'request n1 snapshot',
        'deliver n2<-n1 Parcel marker',
        'request n2 pay to=n1 amount=10',
        'deliver n1<-n2 Parcel marker',
        'deliver n1<-n2 Parcel payment',
        'deliver n3<-n1 Parcel marker',
        'deliver n3<-n2 Parcel marker',
        'deliver n2<-n3 Parcel marker',
        'deliver n1<-n3 Parcel marker',
      ],
    },
  },
];

export function mutatedConsistentCut(ids: readonly string[]): ConsistentCut {
  return consistentCut(withMutants(paperRules, cutMutants, ids));
}
