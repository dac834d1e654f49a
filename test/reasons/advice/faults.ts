/** The advice about faults that did not happen. */
import { APP, RAFT, run } from '../example.ts';
import { withOneView } from '../examples/attacks.ts';
import { app } from '../examples/programs.ts';
import { CRASH } from '../examples/scenarios.ts';
import { fitting, gone, type Advice } from './row.ts';
import { IDLE_PBFT, SLOW_NETWORK, STOPPING } from './scenarios.ts';

const LYING = { at: '500ms', byzantine: 'n2', for: '1ms' };
const THREE_THAT_LIE = { ...RAFT, network_assumptions: { byzantine: true } };
const AFTER_ELECTION = { when: 'leader elected', crash: 'n1' };

export const ofFaults: Advice = {
  'fault-beyond-bounds': 'names its cause',
  'fault-matched-no-node': [
    fitting(
      'with {leader} at a time',
      run({ ...RAFT, faults: [{ at: '1ms', crash: '{leader}' }] }),
      {
        says: ['when: leader elected'],
        omits: ['other faults'],
      },
    ),
    fitting(
      'with {leader} after an election',
      run({
        ...RAFT,
        cluster_config: { nodes: 1 },
        faults: [{ ...AFTER_ELECTION, crash: '{leader}', after: '500ms' }, CRASH],
        beyond_tolerance: true,
      }),
      { says: ['choose a moment'], omits: ['when: leader elected'] },
    ),
    fitting(
      'without {leader}',
      run({ ...RAFT, faults: [{ at: '400ms', crash: 'n1' }, CRASH], beyond_tolerance: true }),
      { says: ['other faults'], omits: ['{leader}'] },
    ),
  ],
  'fault-too-late': [
    fitting('with a schedule that ends the run', run({ ...STOPPING, faults: [CRASH] }), {
      says: ['remove `after_schedule: stop`'],
      omits: ['raise the duration', 'more runs'],
    }),
  ],
  'fault-condition-unmet': [
    fitting('with a long default timeout', run({ ...SLOW_NETWORK, faults: [AFTER_ELECTION] }), {
      says: ['options.election_timeout_ms'],
    }),
    fitting('with a leader', run({ ...RAFT, faults: [{ ...AFTER_ELECTION, after: '50s' }] }), {
      says: ['raise the duration'],
      omits: ['timeout'],
    }),
  ],
  'no-random-fault': [
    fitting(
      'with a schedule that ends the run',
      run({ ...STOPPING, random_faults: { kinds: ['crashes'], every: '1h' } }),
      { omits: ['raise the duration'] },
    ),
  ],
  'no-byzantine-tolerance': [
    fitting('within the tolerance', run(THREE_THAT_LIE), { says: ['beyond_tolerance'] }),
    fitting('beyond the tolerance', run({ ...THREE_THAT_LIE, beyond_tolerance: true }), {
      says: ['name one, as in'],
      omits: ['beyond_tolerance'],
    }),
  ],
  'no-lie-told': [
    fitting('without clients or an entry', run(IDLE_PBFT), {
      says: ['add clients', 'add a `byzantine` entry'],
      omits: ['last longer'],
    }),
    fitting(
      'with clients and an entry',
      run({ ...IDLE_PBFT, workload: { clients: 1, limit: 1 }, faults: [LYING], duration: '1s' }),
      { says: ['last longer'], omits: ['add clients', 'add a `byzantine` entry'] },
    ),
  ],
  'attack-without-decision': 'names no setting',
  'attack-without-phases': 'names no setting',
  'attack-without-view': [gone('without epochs', withOneView({ bounds: { epochs: 0 } }))],
  'lies-unsigned': 'names no setting',
  'lies-unverified': 'names no setting',
  'malformed-lie': 'names no setting',
  'exception-after-lie': 'names its cause',
  'borrowed-lie': 'names its cause',
  'spoiled-evidence-accepted': 'names no setting',
  'no-byzantine-fault': [
    fitting(
      'with an entry',
      run({ ...IDLE_PBFT, faults: [{ when: 'decided 9', byzantine: 'n2' }], duration: '1s' }),
      { says: ['search the scenario'], omits: ['add a `byzantine` entry'] },
    ),
  ],
  'byzantine-not-a-host': 'names its cause',
  'exited-before-faults': [
    gone(
      "with ready: 'exit'",
      run(
        {
          ...APP,
          programs: {
            app: { run: './app.cjs', ready: { port: 80 } },
            job: { run: './job.cjs', ready: 'exit' },
          },
          faults: [{ at: '800ms', pause: 'app', for: '10ms' }],
        },
        {
          ...app("setTimeout(() => require('node:net').createServer().listen(80), 500);"),
          'job.cjs': "console.log('done');",
        },
      ),
    ),
  ],
};
