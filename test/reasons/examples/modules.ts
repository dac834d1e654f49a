/** Protocols, classes and state machines of a user's own. */
import { sequencer } from '../../classes/sequencer.ts';
import { ALWAYS_LYING, BAD_SEAL, claiming, withLie } from '../../classes/signer.ts';
import { rollCall } from '../../pipeline/table/corrected-subjects.ts';
import { tickets } from '../../pipeline/table/sources.ts';
import { RAFT, run, schism, search, type Examples, type Files } from '../example.ts';

const OWN = { protocol: './own.mjs', cluster_config: { nodes: 3 }, duration: '6s' };
const ALONE = { ...OWN, cluster_config: { nodes: 1 } };
const KNOWN = {
  ...OWN,
  skip: ['tickets/counted'],
  known: [{ invariant: 'tickets/limited', message: 'not limited' }],
};
const MACHINE = { ...RAFT, state_machine: './own.mjs', workload: { clients: 1 } };
const EXHAUST = 'search --strategy exhaustive';

const own = (...parts: string[]): Files => ({ 'own.mjs': parts.join('\n') });
const right = tickets('right');
const wrong = tickets('wrong');
const machine = (apply: string): Files =>
  own(`export const initial = { n: 0 };
    export const operation = () => ({ type: 'add' });
    let calls = 0;
    export function apply(state) { ${apply} }`);

const multiplying = `
  const flood = (effects) => effects.nodes.forEach((to) => effects.send(to, { type: 'Hi' }));
  protocol.onTimer.sell = (_state, effects) => flood(effects);
  protocol.onMessage.Hi = (_state, _from, _message, effects) => flood(effects);`;

const electingItself = `export default (host) => {
  const state = { role: 'follower', term: 0, votedFor: null, commitIndex: 0, log: [] };
  setTimeout(() => Object.assign(state, { role: 'candidate', term: 1, votedFor: host.id }), 100);
  if (host.id === 'n1') setTimeout(() => (state.role = 'leader'), 200);
  return { receive() {}, observe: () => state };
};`;

const votingEarly = `import { raft } from 'schism/protocols/raft';
  export const protocol = raft();
  const { RequestVote } = protocol.onMessage;
  protocol.onMessage.RequestVote = (state, from, request, effects) => {
    const get = (target, name) => (name === 'persist' ? () => -1 : target[name]);
    RequestVote(state, from, request, new Proxy(effects, { get }));
  };`;

const seldomDeciding = `export default () => {
  const decisions = Math.random() < 0.01 ? [1] : [];
  return { receive() {}, observe: () => ({ decisions }) };
};`;

const neverTakingOver = `export default (host) => {
  const state = { role: host.id === 'n1' ? 'leader' : 'follower', decisions: [1] };
  return { receive() {}, observe: () => state };
};`;

/** Each command repeats all decisions, and nothing else does. */
const learningLazily = `export default (host) => {
  let decisions = host.disk.read() ?? [];
  const keep = (all) => all.length > decisions.length && host.disk.writeSync((decisions = all));
  return {
    submit({ value }) {
      if (host.id !== 'n1') return;
      keep([...decisions, value]);
      for (const to of host.peers) host.send(to, { decisions });
    },
    receive: (_from, message) => keep(message.decisions),
    observe: () => ({ decisions }),
  };
};`;

const takingOneProbe = `let probes = 0; ${sequencer}`
  .replace("flaw === 'idle'", "(key === 'progress' && ++probes > 1)")
  .replace('({ decisions })', '({ decisions, quorum: 3 })');

const floodingStall = `export default (host) => {
  setInterval(() => host.send(host.id, { type: 'Again' }), 1);
  return { submit() {}, receive() {}, observe: () => ({ decisions: [1, 2] }) };
};`;

const promisingOnce = `export default (host) => {
  const state = { decisions: [1], promised: 0, accepted: [] };
  const promise = () => host.send('n1', { ballot: ++state.promised });
  if (performance.now() === 0) setTimeout(promise, 100);
  return { receive() {}, observe: () => state };
};`;

const sharingCounter: Files = {
  'node_modules/ids/index.js': 'let n = 0; module.exports = () => ++n;',
  'own.mjs': `import nextId from 'ids';
    export const sharedPackages = ['ids'];
    export default (host) => {
      const decisions = [];
      host.send('n1', { id: nextId() });
      setTimeout(() => decisions.push(1));
      return { receive() {}, observe: () => ({ decisions }) };
    };`,
};

export const ofModules: Examples = {
  'never-exercised': run(OWN, own(tickets('never exercised'))),
  'named-untested': search(
    2,
    { ...OWN, invariants: ['tickets/refunded'] },
    own(tickets('never exercised')),
  ),
  'liveness-untested': run(
    { ...OWN, faults: [{ at: '5s', crash: 'n1', for: '500ms' }] },
    own(right),
  ),
  'nothing-decided': run(
    OWN,
    own(right, 'protocol.observe = () => ({ log: null, quorum: 2, decided: 0 });'),
  ),
  'few-runs-decided': search(60, ALONE, own(seldomDeciding)),
  'voting-excused': run(
    { ...OWN, invariants: ['consensus/voting'], faults: [{ at: '1s', wipe: 'n2', for: '9ms' }] },
    own(promisingOnce),
  ),
  'few-leader-changes': search(100, OWN, own(neverTakingOver)),
  'packages-slow': search(40, OWN, {
    ...own("import 'large';", neverTakingOver),
    'node_modules/large/index.js': `module.exports = '${'-'.repeat(2_000_000)}';`,
  }),
  'end-unreached': search(
    2,
    { ...OWN, duration: '1h' },
    own(
      right,
      "invariants.splice(0, 3, invariant('closed', () => true, {}, { atEnd: () => null }));",
    ),
  ),
  'progress-stalled': search(24, { ...OWN, options: { flaw: 'forgets-n3' } }, own(sequencer)),
  'progress-left-open': search(24, { ...OWN, options: { flaw: 'throws' } }, own(sequencer)),
  'idle-member-stays-behind': search(100, OWN, own(learningLazily)),
  'stalled-on-further-requests': search(
    64,
    { ...OWN, invariants: ['liveness/every-member-decides'] },
    own(takingOneProbe),
  ),
  'progress-check-cut': search(24, OWN, own(floodingStall)),
  'violated-while-node-down': search(64, OWN, own(rollCall(3, undefined))),
  'violated-beyond-bounds': run(
    { ...OWN, bounds: { epochs: 1 } },
    own(wrong, 'protocol.observe = ({ sold }) => ({ log: null, epoch: sold });'),
  ),
  'time-not-modelled': schism(EXHAUST, ALONE, own(right)),
  'no-event-possible': schism(
    `${EXHAUST} --bounds crashes=0,requests=0`,
    ALONE,
    own(right, 'protocol.start = () => ({ sold: 0, left: 3 });'),
  ),
  'known-failure': run(KNOWN, own(wrong)),
  'known-ends-runs': schism('run --jobs 1 --runs 2', KNOWN, own(wrong)),
  'not-deterministic': search(32, OWN, sharingCounter),
  'raft-votes-missing': run(OWN, own(electingItself)),
  'counted-not-stored': run(OWN, own(votingEarly)),
  'stop-unexplained': run(
    { ...ALONE, faults: [{ at: '1s', disk: { nodes: ['n1'], problem: 'failing' }, for: '1s' }] },
    own(`export default (host) => {
      const check = () => { throw new Error('a gap'); };
      setTimeout(() => host.disk.write(1).catch(() => setTimeout(check, 100)), 1500);
      return { receive() {}, observe: () => ({ decisions: [1] }) };
    };`),
  ),
  'voting-rule-broken': run(
    OWN,
    own(`export default () => {
      const decisions = [];
      setTimeout(() => decisions.push(1), 100);
      return { receive() {}, observe: () => ({ decisions, promised: 0, accepted: [] }) };
    };`),
  ),
  'lies-unsigned': run({ ...OWN, ...ALWAYS_LYING }, own(claiming('signature.tag', 'true'))),
  'lies-unverified': run({ ...OWN, ...ALWAYS_LYING }, own(claiming('signature', 'true'))),
  'malformed-lie': run(
    { ...OWN, ...withLie({}, { lacks: 'note' }) },
    own(claiming('signature', `note ?? (() => { throw new Error('no note'); })()`)),
  ),
  'spoiled-evidence-accepted': run(
    { ...OWN, ...withLie(BAD_SEAL, { spoils: 'seal' }) },
    own(claiming('signature', 'true')),
  ),
  'symbol-not-compared': run(
    OWN,
    own(`export default (host) => {
      const decisions = [{ [Symbol('owner')]: host.id }];
      return { receive() {}, observe: () => ({ decisions }) };
    };`),
  ),
  storm: run(OWN, own(right, multiplying)),
  'replicas-not-compared': run(
    { ...MACHINE, faults: [{ when: 'decided 2', crash: '{followers}' }] },
    machine('state.n++;'),
  ),
  'history-undecided': run(
    { ...MACHINE, cluster_config: { nodes: 1 } },
    machine('state.n++; return calls++;'),
  ),
};
