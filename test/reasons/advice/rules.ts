/** The advice about rules and invariants that had nothing to judge. */
import { needingAll, sequencer, waitingForHours } from '../../classes/sequencer.ts';
import { rollCall } from '../../pipeline/table/corrected-subjects.ts';
import { tickets } from '../../pipeline/table/sources.ts';
import { APP, IDLE, RAFT, run, search, type Example } from '../example.ts';
import { simulating } from '../examples/entry-points.ts';
import { ALONE, learningLazily, neverTakingOver, own, OWN } from '../examples/modules.ts';
import { app } from '../examples/programs.ts';
import { CRASH } from '../examples/scenarios.ts';
import { fitting, gone, type Advice } from './row.ts';
import { IDLE_PBFT, SHORT_TIMEOUT, SLOW_NETWORK, STOPPING } from './scenarios.ts';

const NEVER = {
  'rules.mjs': 'export const sometimes = { a: () => false }, eventually = sometimes;',
};
const SOMETIMES = { ...APP, sometimes: './rules.mjs' };
const UNDECIDED = own(
  tickets('right'),
  'protocol.observe = () => ({ log: null, quorum: 2, decided: 0 });',
);
const VOTING = { ...OWN, invariants: ['consensus/voting'] };
const AT_END =
  "invariants.splice(0, 3, invariant('closed', () => true, {}, { atEnd: () => null }));";
const VACUOUS = "invariants.splice(0, 3, invariant('idle', () => true, {}, { isVacuous: true }));";
const LONE_DECIDER = own(
  "import { agreement } from 'schism/engine';",
  tickets('right'),
  `const { start } = protocol;
  protocol.start = (...given) => ({ ...start(...given), won: given[2].self === 'n1' || null });
  invariants.splice(0, 3, agreement((state) => [state.won], { id: 'vote/agreement' }));`,
);

const promisingOnce = `export default (host) => {
  const state = { decisions: [1], promised: 0, accepted: [] };
  const promise = () => host.send('n1', { ballot: ++state.promised });
  if (performance.now() === 0) setTimeout(promise, 100);
  return { receive() {}, observe: () => state };
};`;

/** A class that observes these fields. `done` is true in one run of a hundred. */
function seldomDeciding(fields: string, scenario: object = ALONE): Example {
  return search(
    60,
    scenario,
    own(`export default () => {
      const done = Math.random() < 0.01;
      return { receive() {}, observe: () => ({ ${fields} }) };
    };`),
  );
}
const DECISIONS = 'decisions: done ? [1] : []';

export const ofRules: Advice = {
  'named-untested': [
    fitting(
      'without a timeout as its cause',
      search(2, { ...OWN, invariants: ['tickets/refunded'] }, own(tickets('never exercised'))),
      { says: ['raise the duration'], omits: ['timeout'] },
    ),
  ],
  'liveness-untested': [
    fitting(
      'in a single run without faults',
      run({ ...OWN, duration: '1s' }, own(tickets('right'))),
      {
        says: ['raise the duration'],
        omits: ['end the faults', 'more runs'],
      },
    ),
    fitting(
      'with a fault that excuses a stall',
      run({
        ...RAFT,
        invariants: ['raft/election-safety', 'raft/liveness'],
        duration: '12s',
        faults: [{ at: '100ms', loss: 0.9 }],
      }),
      { says: ['end the faults'], omits: ['raise the duration'] },
    ),
  ],
  'progress-stalled': [
    gone(
      'with `skip`',
      search(
        24,
        { ...OWN, options: { flaw: 'forgets-n3' }, skip: ['liveness/every-member-decides'] },
        own(sequencer),
      ),
    ),
  ],
  'timeline-empty': 'names its cause',
  'quorum-unstated': [
    gone('with both', search(48, OWN, own(needingAll.replace('electorates', 'quorum: 3, $&')))),
  ],
  'timeout-unstated': [
    gone(
      'with `electionTimeoutMs`',
      search(24, OWN, own(waitingForHours.replace('({ decisions', '$&, electionTimeoutMs: 300'))),
    ),
  ],
  'progress-left-open': [
    fitting('without `electorates`', search(48, OWN, own(waitingForHours)), {
      says: ['observe `electorates`'],
    }),
    fitting(
      'with `electorates`',
      search(
        48,
        OWN,
        own(
          waitingForHours.replace('({ decisions })', '({ decisions, electorates: [host.nodes] })'),
        ),
      ),
      { omits: ['observe `electorates`'] },
    ),
  ],
  'stall-excused': 'names its cause',
  'progress-check-cut': 'names its cause',
  'idle-member-stays-behind': [
    gone(
      'with `skip`',
      search(100, { ...OWN, skip: ['liveness/idle-members-catch-up'] }, own(learningLazily)),
    ),
  ],
  'never-exercised': [
    gone(
      'with `skip`',
      run({ ...OWN, skip: ['tickets/refunded'] }, own(tickets('never exercised'))),
    ),
    fitting('if only one node decides, and nothing else is checked', run(OWN, LONE_DECIDER), {
      says: ['agreement needs two nodes', 'let the others learn'],
      omits: ['never anything to check', 'add the faults', 'skip'],
    }),
    fitting('beside other checks', run(OWN, own(tickets('never exercised'))), { says: ['skip'] }),
  ],
  'violated-while-node-down': [
    gone('with `needsOnlyQuorum`', search(64, OWN, own(rollCall(3, false)))),
  ],
  'end-unreached': [
    gone(
      'with a shorter duration',
      search(2, { ...OWN, duration: '1m', max_events: 5000 }, own(tickets('right'), AT_END)),
    ),
  ],
  'holds-vacuously': [
    fitting('with a long default timeout', run(SLOW_NETWORK), {
      says: ['options.election_timeout_ms'],
      omits: ['add the requests'],
    }),
    fitting('as the only check', run(OWN, own(tickets('right'), VACUOUS)), { omits: ['skip'] }),
  ],
  'default-clients-unserved': [
    fitting(
      'with a long default timeout of an embedded Raft',
      run({ ...SLOW_NETWORK, protocol: 'commit-over-raft', workload: undefined }),
      { says: ['options.raft.election_timeout_ms'], omits: ['faults'] },
    ),
  ],
  'not-shown': [
    fitting('without faults or a schedule', run({ ...RAFT, shows: ['epoch 9'] }), {
      says: ['duration or seed'],
      omits: ['its faults', 'its schedule'],
    }),
    fitting('with faults', run({ ...RAFT, faults: [CRASH], shows: ['epoch 9'] }), {
      says: ['its faults'],
    }),
    fitting('with a schedule that ends the run', run({ ...STOPPING, shows: ['epoch 9'] }), {
      says: ['its schedule'],
      omits: ['duration or seed'],
    }),
  ],
  'not-reached': 'names its cause',
  unreachable: 'names its cause',
  'few-runs-decided': [
    fitting('without `role` and `quorum`', seldomDeciding(DECISIONS, OWN), {
      says: ['observe `role`', 'observe `quorum`'],
      omits: ['bounds.requests'],
    }),
    fitting(
      'with both, but without a leader',
      seldomDeciding(`${DECISIONS}, role: 'proposer', quorum: 2`, {
        ...OWN,
        bounds: { requests: 1 },
      }),
      {
        says: ["the role 'leader'", 'bounds.requests'],
        omits: ['observe `role`', 'observe `quorum`'],
      },
    ),
    fitting('with a leader', seldomDeciding(`${DECISIONS}, role: 'leader'`, OWN), {
      omits: ['role'],
    }),
    fitting(
      'with the log of a Raft',
      seldomDeciding("role: 'leader', term: 1, log: [{ term: 1 }], commitIndex: Number(done)"),
      { omits: ['observe', '`decisions`'] },
    ),
  ],
  'voting-unconfirmed': 'names its cause',
  'voting-excused': [
    fitting(
      'with a wiped disk',
      run({ ...VOTING, faults: [{ at: '1s', wipe: 'n2', for: '9ms' }] }, own(promisingOnce)),
      { says: ['a disk'], omits: ['Byzantine'] },
    ),
    fitting(
      'with a Byzantine node',
      run(
        {
          ...VOTING,
          network_assumptions: { byzantine: ['n5'] },
          cluster_config: { nodes: 5 },
          faults: [{ at: '1s', crash: 'n2', for: '9ms' }],
        },
        own(promisingOnce),
      ),
      { says: ['Byzantine'], omits: ['a disk'] },
    ),
  ],
  'few-leader-changes': [
    fitting('without `faults` or `bounds`', search(100, OWN, own(neverTakingOver)), {
      omits: ['`faults`', '`bounds`'],
    }),
    fitting(
      'with both',
      search(100, { ...OWN, faults: ['pause'], bounds: { crashes: 0 } }, own(neverTakingOver)),
      { says: ['`faults`', '`bounds`'] },
    ),
  ],
  'nothing-decided': [
    fitting('without clients', run(IDLE_PBFT), { says: ['add `workload'], omits: ['observe()'] }),
    fitting('with clients and a short timeout', run(SHORT_TIMEOUT), {
      says: ['options.election_timeout_ms'],
      omits: ['workload', 'faults', 'duration'],
    }),
    fitting('with a request', run({ ...STOPPING, schedule: ['request n1 put x 1'] }), {
      omits: ['request', 'duration'],
    }),
    fitting('of a module without clients', run(OWN, UNDECIDED), {
      says: ['add `workload', 'observe()'],
    }),
    fitting('with clients', run({ ...OWN, workload: { clients: 1 } }, UNDECIDED), {
      omits: ['add `workload'],
    }),
  ],
  'finally-never-ran': [
    fitting(
      'with faults',
      simulating({ finally() {}, faults: ['crash'], strategy: 'random-walk' }),
      {
        says: ['a fault was still active'],
        omits: ['no run reached its end'],
      },
    ),
  ],
  'sometimes-never-true': [
    fitting('in a single run', run(SOMETIMES, { ...app(IDLE), ...NEVER }), {
      omits: ['more runs'],
    }),
  ],
  'eventually-had-no-time': [
    fitting(
      'with a schedule that ends the run',
      run({ ...STOPPING, eventually: './rules.mjs' }, NEVER),
      { omits: ['raise the duration'] },
    ),
  ],
  'value-never-observed': 'names no setting',
  'value-read-of-list': 'names no setting',
  'value-only-in-code': 'names no setting',
  'rule-field-missing': 'names no setting',
  'rule-value-unknown': 'names no setting',
  'rule-field-misused': 'names no setting',
  'rule-keeps-state': 'names no setting',
  'rule-node-unknown': 'names no setting',
  'rule-may-be-wrong': 'names no setting',
  'rule-not-checked': 'names its cause',
  'note-never-made': 'names no setting',
  'rules-in-test': 'names no setting',
  'invariants-untested': [
    fitting(
      'with a schedule that ends the run',
      run({ ...STOPPING, invariants: ['raft/liveness'] }),
      {
        omits: ['duration', 'max_events'],
      },
    ),
  ],
  'symbol-not-compared': 'names no setting',
};
