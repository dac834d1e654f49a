/** Stricter invariants catch most bugs earlier, but agreement alone also catches them. */
import { expect, test } from 'vitest';
import { agreement } from '../../protocols/multi-paxos/invariants/agreement.ts';
import { searchOf } from '../../sim/pipeline/index.ts';
import { subjectOf } from '../../sim/load/run/subject.ts';
import { mutantScenario } from '../../sim/load/registry/mutant-scenarios.ts';
import { catalogue } from '../../sim/load/registry/catalogue.ts';
import { writeYaml } from '../../sim/scenario/write/yaml.ts';
import { defaultPortfolio } from '../../sim/search/index.ts';
import { finds } from '../helpers/finds.ts';
import { runText } from '../helpers/scenario-run.ts';

/** A few bugs of each kind. `schism mutants --protocol multi-paxos` runs all. */
const errors = [
  'paxos-ballot-not-unique',
  'paxos-amnesia-rejoin',
  'paxos-stale-promise',
  'paxos-p1-any-accepted',
  'paxos-gap-filled-blindly',
  'paxos-log-merge-offset',
  'flexible-quorum-disjoint',
  'paxos-accept-not-persisted',
  'paxos-accept-unchecked',
  'paxos-nonmember-counted',
  'paxos-prune-early',
];

test.each(errors)('%s makes a search find two values chosen in one slot (seed 1)', (id) => {
  const entry = catalogue.protocols.get('multi-paxos');
  const mutant = entry?.mutants?.find((candidate) => candidate.id === id);
  if (entry === undefined || mutant === undefined) throw new Error(`there is no ${id}`);
  const scenario = { ...mutantScenario(mutant, entry), invariants: [agreement.id] };
  const subject = subjectOf(writeYaml(scenario), `${id}.yaml`, catalogue);
  const search = searchOf(subject, { seed: '1', portfolio: defaultPortfolio });
  // The mean is that of the rarest, paxos-stale-promise.
  expect(finds(search, { meanRuns: 240 }).violation.invariant).toBe(agreement.id);
});

/** A proposer that accepts for itself knows its own value: two bugs need one that does not. */
const apart = { proposers: ['n4', 'n5'], acceptors: ['n1', 'n2', 'n3'] };

/** Rare enough that a search finds them in minutes, if at all. */
const told = [
  {
    id: 'paxos-accept-keeps-promise',
    options: apart,
    schedule: [
      'fire n4 election',
      'deliver n1<-n4 Prepare',
      'deliver n2<-n4 Prepare',
      'deliver n4<-n1 Promised',
      'deliver n4<-n2 Promised',
      'request n4 put x 4',
      'fire n5 election',
      'deliver n1<-n5 Prepare',
      'deliver n3<-n5 Prepare',
      'deliver n5<-n1 Promised',
      'deliver n5<-n3 Promised',
      'request n5 put x 5',
      'deliver n2<-n5 Accept',
      'deliver n3<-n5 Accept',
      'deliver n2<-n4 Accept',
      'deliver n4<-n5 Heartbeat',
      'fire n4 election',
      'deliver n1<-n4 Prepare ballot=2.n4',
      'deliver n2<-n4 Prepare ballot=2.n4',
      'deliver n4<-n1 Promised ballot=2.n4',
      'deliver n4<-n2 Promised ballot=2.n4',
      'deliver n1<-n4 Accept ballot=2.n4',
      'deliver n2<-n4 Accept ballot=2.n4',
    ],
  },
  {
    id: 'paxos-learner-mixes-ballots',
    options: apart,
    schedule: [
      'fire n4 election',
      'deliver n1<-n4 Prepare',
      'deliver n2<-n4 Prepare',
      'deliver n4<-n1 Promised',
      'deliver n4<-n2 Promised',
      'request n4 put x 1',
      'deliver n1<-n4 Accept',
      'fire n5 election',
      'deliver n2<-n5 Prepare',
      'deliver n3<-n5 Prepare',
      'deliver n5<-n2 Promised',
      'deliver n5<-n3 Promised',
      'deliver n4<-n5 Heartbeat',
      'fire n4 election',
      'deliver n2<-n4 Prepare ballot=2.n4',
      'deliver n3<-n4 Prepare ballot=2.n4',
      'deliver n4<-n2 Promised ballot=2.n4',
      'deliver n4<-n3 Promised ballot=2.n4',
      'request n4 put x 2',
      'deliver n2<-n4 Accept ballot=2.n4',
      'deliver n4<-n1 Accepted ballot=1.n4',
      'deliver n4<-n2 Accepted ballot=2.n4',
      'deliver n5<-n4 Heartbeat ballot=2.n4',
      'fire n5 election',
      'deliver n1<-n5 Prepare ballot=3.n5',
      'deliver n3<-n5 Prepare ballot=3.n5',
      'deliver n5<-n1 Promised ballot=3.n5',
      'deliver n5<-n3 Promised ballot=3.n5',
      'deliver n1<-n5 Accept ballot=3.n5',
      'deliver n3<-n5 Accept ballot=3.n5',
    ],
  },
  {
    id: 'paxos-snapshot-without-configuration',
    options: { acceptors: apart.acceptors, window: 1, snapshot_threshold: 1, trailing_slots: 5 },
    schedule: [
      'fire n1 election',
      'deliver n2<-n1 Prepare',
      'deliver n1<-n2 Promised',
      'request n1 change-membership add=n4,n5 remove=n1,n2',
      'deliver n2<-n1 Accept',
      'deliver n1<-n2 Accepted',
      'deliver n2<-n1 Learn',
      'deliver n4<-n1 Learn',
      'crash n1 n2',
      'restart n1 n2',
      'fire n1 election',
      'deliver n2<-n1 Prepare',
      'deliver n1<-n2 Promised',
      'request n1 put x 1',
      'deliver n2<-n1 Accept',
      'deliver n1<-n2 Accepted',
      'fire n4 election',
      'deliver n5<-n4 Prepare',
      'deliver n4<-n5 Promised',
      'request n4 put x 4',
      'deliver n5<-n4 Accept',
      'deliver n4<-n5 Accepted',
    ],
  },
];

test.each(told)(
  '$id leads to two values in one slot, step by step',
  ({ id, options, schedule }) => {
    const scenario = {
      name: `${id} breaks agreement itself`,
      protocol: 'multi-paxos',
      mutants: [id],
      options,
      cluster_config: { nodes: 5 },
      disk: { sync_ms: 0 },
      invariants: [agreement.id],
      expect: 'violates' as const,
      schedule,
      after_schedule: 'stop' as const,
    };
    expect(runText(writeYaml(scenario), '1').violation?.invariant).toBe(agreement.id);
  },
);
