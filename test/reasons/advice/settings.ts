/** The advice about settings that had no effect, or that the cluster cannot meet. */
import { RAFT, run, schism, search } from '../example.ts';
import { CAUSAL, EXHAUST, narrowLink, outage, problem } from '../examples/scenarios.ts';
import { fitting, gone, type Advice } from './row.ts';
import { SHORT_TIMEOUT, WITHOUT_FAULTS } from './scenarios.ts';

const SMALL_SEARCH = `${EXHAUST} --bounds crashes=0,requests=1,epochs=1`;
const ONE_NODE = { cluster_config: { nodes: 1 } };
const EVENTUAL = { ...RAFT, consistency_requirement: 'eventual' };
const FINAL_READS = { clients: 1, final_reads: { from: '900ms', spread: '5s' } };
const partitions = (probability: number) => ({
  network_assumptions: { partition_probability: probability },
});

export const ofSettings: Advice = {
  'link-overloaded': [gone('with a larger window', run(narrowLink(32)))],
  'requirement-no-clients': [gone('with clients', run({ ...CAUSAL, workload: { clients: 1 } }))],
  'requirement-no-operations': 'names its cause',
  'requirement-no-reads': [
    fitting('without final reads', run({ ...EVENTUAL, workload: { clients: 1, limit: 1 } }), {
      says: ['set workload.final_reads'],
      omits: ['more timed runs'],
    }),
    fitting('with final reads', run({ ...EVENTUAL, workload: FINAL_READS }), {
      says: ['choose a duration'],
      omits: ['set workload.final_reads'],
    }),
    fitting(
      'in an exhaustive search',
      schism(SMALL_SEARCH, {
        ...EVENTUAL,
        ...ONE_NODE,
        workload: FINAL_READS,
      }),
      { says: ['run the default search'], omits: ['duration'] },
    ),
  ],
  'requirement-undecided': [
    fitting('with one client', run({ ...CAUSAL, workload: { operations: 'counter' } }), {
      says: ['unique values'],
      omits: ['fewer clients'],
    }),
    fitting(
      'with two clients that delete',
      run({ ...CAUSAL, workload: { clients: 2, operations: { kind: 'map', deletes: 0.5 } } }),
      { says: ['fewer clients', 'unique values'], omits: ['default search'] },
    ),
    fitting(
      'with unique values, in an exhaustive search',
      schism(SMALL_SEARCH, { ...CAUSAL, ...ONE_NODE, workload: FINAL_READS }),
      { says: ['default search'], omits: ['unique values'] },
    ),
  ],
  'requirement-skipped': [gone('without `skip`', run(CAUSAL))],
  'needs-unmet': 'names its cause',
  'rule-ignored': 'names no setting',
  'option-doubtful': 'names its cause',
  'timeout-too-short': [
    fitting('with a minimum below a round trip', run(SHORT_TIMEOUT), {
      says: ['options.election_timeout_ms', '150ms'],
    }),
    fitting('for Multi-Paxos', run({ ...SHORT_TIMEOUT, protocol: 'multi-paxos' }), {
      says: ['options.election_timeout_ms'],
    }),
    fitting(
      'for an embedded Raft',
      run({
        ...SHORT_TIMEOUT,
        protocol: 'range-partitioning',
        options: { raft: SHORT_TIMEOUT.options },
      }),
      { says: ['options.raft.election_timeout_ms'] },
    ),
    gone('with the default', run({ ...SHORT_TIMEOUT, options: {} })),
    gone(
      'with another warning of that option',
      run({ ...SHORT_TIMEOUT, options: { election_timeout_ms: [100, 150] }, duration: '1s' }),
    ),
  ],
  'regions-unused': [
    gone(
      'with a fault that names a region',
      run({
        ...RAFT,
        cluster_config: { nodes: 3, regions: ['east', 'west'] },
        faults: [{ at: '500ms', pause: '{region:west}', for: '10ms' }],
      }),
    ),
  ],
  'region-not-tolerated': 'names its cause',
  'outages-unused': [
    fitting('in a single run', run({ ...outage, max_events: 10 }), {
      says: ['max_events'],
      omits: ['more runs'],
    }),
    fitting(
      'in several runs that end with their schedule',
      schism('run --jobs 1 --runs 2', { ...outage, schedule: ['run 1ms'], after_schedule: 'stop' }),
      { says: ['more runs', 'after_schedule'], omits: ['max_events'] },
    ),
  ],
  'unavailable-by-design': 'names its cause',
  'unavailable-in-outage': 'names its cause',
  'problem-type-unused': 'names its cause',
  'tolerance-unused': [
    fitting('without faults', run({ ...problem, faults: [], duration: '1s' }), {
      says: ['schism search', 'add faults: [crash]'],
    }),
    fitting(
      'in a search of other faults',
      search(2, { ...problem, faults: ['loss'], duration: '1s' }),
      {
        says: ['add a crash'],
        omits: ['schism search', 'add faults: [crash]'],
      },
    ),
    fitting(
      'with a crash',
      run({ ...problem, faults: [{ when: 'decided 999', crash: 'n1' }], duration: '1s' }),
      { omits: ['crash'] },
    ),
  ],
  'tolerance-too-high': 'names its cause',
  'partitions-unused': [
    fitting('with one node', run({ ...RAFT, ...ONE_NODE, ...partitions(0.1) }), {
      says: ['use more nodes'],
      omits: ['schism search', 'probability,', 'duration'],
    }),
    fitting('with certain partitions', run({ ...RAFT, ...partitions(1), duration: '1ms' }), {
      says: ['raise the duration'],
      omits: ['raise that probability', 'nodes'],
    }),
    fitting('in a search', search(2, { ...WITHOUT_FAULTS, ...partitions(0.001) }), {
      says: ['raise that probability'],
      omits: ['schism search'],
    }),
  ],
  'key-unused': 'names its cause',
  'shows-not-sought': 'names its cause',
  'initial-term-open': 'names its cause',
  'spread-unused': 'names its cause',
};
