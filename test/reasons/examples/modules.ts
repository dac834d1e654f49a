/** Protocols, classes and state machines of a user's own. */
import { needingAll, sequencer, waitingForHours } from '../../classes/sequencer.ts';
import { ALWAYS_LYING, BAD_SEAL, claiming, withLie } from '../../classes/signer.ts';
import { rollCall } from '../../pipeline/table/corrected-subjects.ts';
import { tickets } from '../../pipeline/table/sources.ts';
import { run, schism, search, type Examples, type Files } from '../example.ts';

export const OWN = { protocol: './own.mjs', cluster_config: { nodes: 3 }, duration: '6s' };
export const ALONE = { ...OWN, cluster_config: { nodes: 1 } };
export const KNOWN = {
  ...OWN,
  skip: ['tickets/counted'],
  known: [{ invariant: 'tickets/limited', message: 'not limited' }],
};
const EXHAUST = 'search --strategy exhaustive';

export const own = (...parts: string[]): Files => ({ 'own.mjs': parts.join('\n') });
const right = tickets('right');
const wrong = tickets('wrong');
const multiplying = `
  const flood = (effects) => effects.nodes.forEach((to) => effects.send(to, { type: 'Hi' }));
  protocol.onTimer.sell = (_state, effects) => flood(effects);
  protocol.onMessage.Hi = (_state, _from, _message, effects) => flood(effects);`;

export const electingItself = `export default (host) => {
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

export const neverTakingOver = `export default (host) => {
  const state = { role: host.id === 'n1' ? 'leader' : 'follower', decisions: [1] };
  return { receive() {}, observe: () => state };
};`;

/** Each command repeats all decisions, and nothing else does. */
export const learningLazily = `export default (host) => {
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

const floodingStall = `export default (host) => {
  setInterval(() => host.send(host.id, { type: 'Again' }), 1);
  return { submit() {}, receive() {}, observe: () => ({ decisions: [1, 2] }) };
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
  'liveness-untested': run(
    { ...OWN, faults: [{ at: '5s', crash: 'n1', for: '500ms' }] },
    own(right),
  ),
  'packages-slow': search(40, OWN, {
    ...own("import 'large';", neverTakingOver),
    'node_modules/large/index.js': `module.exports = '${'-'.repeat(2_000_000)}';`,
  }),
  'end-unreached': search(
    2,
    { ...OWN, duration: '1h', max_events: 5000 },
    own(
      right,
      "invariants.splice(0, 3, invariant('closed', () => true, {}, { atEnd: () => null }));",
    ),
  ),
  'progress-stalled': search(24, { ...OWN, options: { flaw: 'forgets-n3' } }, own(sequencer)),
  'timeline-empty': search(2, { ...OWN, faults: [] }, own(sequencer)),
  'quorum-unstated': search(48, OWN, own(needingAll)),
  'timeout-unstated': search(24, OWN, own(waitingForHours)),
  'progress-left-open': search(48, OWN, own(waitingForHours)),
  'idle-member-stays-behind': search(100, OWN, own(learningLazily)),
  'progress-check-cut': search(24, OWN, own(floodingStall)),
  'violated-while-node-down': search(64, OWN, own(rollCall(3, undefined))),
  'time-not-modelled': schism(EXHAUST, { ...ALONE, protocol: 'raft' }),
  'monitor-without-hash': schism(EXHAUST, ALONE, own(right)),
  'no-event-possible': schism(
    `${EXHAUST} --bounds crashes=0,requests=0`,
    ALONE,
    own(right, 'protocol.start = () => ({ sold: 0, left: 3 });'),
  ),
  'known-failure': run(KNOWN, own(wrong)),
  'not-deterministic': search(32, OWN, sharingCounter),
  'raft-votes-missing': run(OWN, own(electingItself)),
  'raft-step-unexplained': run(OWN, own(electingItself)),
  'counted-not-stored': run(OWN, own(votingEarly)),
  'stop-unexplained': run(
    { ...ALONE, faults: [{ at: '1s', disk: { nodes: ['n1'], problem: 'failing' }, for: '1s' }] },
    own(`export default (host) => {
      const check = () => { throw new Error('a gap'); };
      setTimeout(() => host.disk.write(1).catch(() => setTimeout(check, 100)), 1500);
      return { receive() {}, observe: () => ({ decisions: [1] }) };
    };`),
  ),
  'lies-unsigned': run({ ...OWN, ...ALWAYS_LYING }, own(claiming('signature.tag', 'true'))),
  'lies-unverified': run({ ...OWN, ...ALWAYS_LYING }, own(claiming('signature', 'true'))),
  'malformed-lie': run(
    { ...OWN, ...withLie({}, { lacks: 'note' }) },
    own(claiming('signature', `note ?? (() => { throw new Error('no note'); })()`)),
  ),
  'exception-after-lie': run(
    { ...OWN, ...withLie({ note: null }, {}) },
    own(claiming('signature', 'true')),
  ),
  'borrowed-lie': run(
    { ...OWN, ...withLie({}, { borrowed: 'warns' }) },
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
};
