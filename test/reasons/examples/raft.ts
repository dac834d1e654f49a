/** Three programs that print the reports of a Raft, with one step that looks wrong. */
import { APP, IDLE, run, type Example, type Examples } from '../example.ts';

type Report = readonly [host: 'a' | 'b' | 'c', fields: object];

const START = { role: 'follower', term: 0, commitIndex: 0, log: [], votedFor: null };
const STEP_MS = 50;

/** Each report changes some fields. A server that restarts has forgotten everything. */
function reporting(reports: readonly Report[], faults: readonly object[] = []): Example {
  const source = `const state = ${JSON.stringify(START)}; ${IDLE}
    const report = (more) => console.log('schism: ' + JSON.stringify(Object.assign(state, more)));
    report({});
    ${JSON.stringify(reports)}.forEach(([host, fields], i) => {
      if (host === require('node:os').hostname()) setTimeout(report, ${STEP_MS} * (i + 1), fields);
    });`;
  const server = { run: './server.cjs' };
  const programs = { a: server, b: server, c: server };
  return run({ programs, faults, machine: 'mild', duration: '1s' }, { 'server.cjs': source });
}

const election = (term: number): Report[] => [
  ['a', { role: 'candidate', term, votedFor: 'a' }],
  ['b', { term, votedFor: 'a' }],
  ['c', { term }],
  ['a', { role: 'leader' }],
];
const log = [{ term: 1 }];
const replicated: Report[] = [...election(1), ['a', { log }], ['b', { log }]];
const misfit = { ...START, log: ['first'] };
const commit: Report = ['a', { commitIndex: 1 }];

export const ofRaft: Examples = {
  'raft-other-shape': run(APP, {
    'app.cjs': `require('schism/observe').observe(${JSON.stringify(misfit)}); ${IDLE}`,
  }),
  'raft-term-lost': reporting(election(1), [{ at: '500ms', crash: 'b', for: '10ms' }]),
  'raft-vote-changed': reporting([...election(1), ['b', { votedFor: null }]]),
  'raft-only-elects': reporting(election(1)),
  'raft-commit-on-minority': reporting([...election(1), ['a', { log }], commit]),
  'raft-entry-lost': reporting([...replicated, commit, ['b', { log: [] }]]),
  'raft-old-term-committed': reporting([
    ...election(1),
    ['a', { log }],
    ['c', { term: 2, log: [{ term: 2 }] }],
    ...election(3),
    ['b', { log }],
    commit,
    ['b', { term: 4 }],
    ['c', { term: 4 }],
  ]),
};
