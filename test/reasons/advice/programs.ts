/** The advice about programs, services, the reports of a Raft, and `schism try`. */
import { restarting, writing } from '../../pipeline/table/corrected-programs.ts';
import { APP, IDLE, run, search, type Files } from '../example.ts';
import { trying } from '../examples/entry-points.ts';
import { electingItself, own, OWN } from '../examples/modules.ts';
import { app, PAUSE, service, SERVICE } from '../examples/programs.ts';
import { fitting, gone, type Advice, type Case } from './row.ts';

const HOOK = "require('module')._load = () => 1; require('os');";
const SKIPPING_WRITES = { skip: ['programs/writes-are-valid'] };
const failingWrite = writing('SET a 1', 'LPUSH a 1');
const crashLoop = restarting(Infinity);
const ANSWERING = service('response.end();');

const PENDING = `const { operation } = require('schism/observe'); ${IDLE}
  operation('write', 'x', 1, async () => {})
    .then(() => operation('read', 'x', async () => 1))
    .then(() => operation('write', 'x', 2, () => new Promise(() => {})));`;

/** The duration has no effect on a run that ends with its schedule. */
function stopping(scenario: object, files: Files, time = '900ms'): Case {
  const example = run({ ...scenario, schedule: [`run ${time}`], after_schedule: 'stop' }, files);
  return fitting('with a schedule that ends the run', example, { omits: ['raise the duration'] });
}

/** A service that reports this state of a Raft, and must hold the invariant. */
function reporting(state: string, invariant: string): [scenario: object, files: Files] {
  const report = `require('schism/observe').observe({ term: 1, commitIndex: 0, ${state} });`;
  const files = { ...ANSWERING, 'app.cjs': report + ANSWERING['app.cjs'] };
  return [{ ...APP, invariants: [`raft/${invariant}`] }, files];
}

function withAndWithoutClient(state: string, invariant: string): Case[] {
  const [scenario, files] = reporting(state, invariant);
  return [
    fitting('without a client', run(scenario, files), { says: ['add a client'] }),
    fitting('with a client', run({ ...scenario, ...SERVICE }, files), { omits: ['add a client'] }),
  ];
}

const SETUP: Files = { 'setup.cjs': '' };
const KEY = ['--header', 'x-api-key: 1'];
const LOGIN = ['--login', 'POST /login {}'];

export const ofPrograms: Advice = {
  'report-unread': [
    gone(
      'with `skip`',
      run(
        { ...APP, skip: ['programs/reports-are-read'] },
        app(`console.log('schism: now {"a":1}'); ${IDLE}`),
      ),
    ),
  ],
  'restart-undecided': [
    gone('in a search', search(2, { ...crashLoop.fields, max_events: 30 }, crashLoop.files)),
  ],
  'check-ended-early': [
    gone('with `skip`', run({ ...SERVICE, skip: ['service/no-hang'] }, service(''))),
  ],
  'still-stopping': [
    stopping(
      { ...APP, faults: [{ at: '500ms', stop: 'app' }] },
      app(`process.on('SIGTERM', () => {}); ${IDLE}`),
    ),
  ],
  'unhandled-exception': [
    gone(
      'with `skip`',
      run(
        { ...APP, skip: ['programs/no-unhandled-exception'] },
        app(`process.on('uncaughtException', () => {}); ${IDLE}
          setTimeout(() => { throw new TypeError('no order'); }, 10);`),
      ),
    ),
  ],
  'stop-unexplained': 'names no setting',
  'exit-in-outage': [
    gone(
      'with `restart`',
      search(
        36,
        {
          programs: { db: { run: './db.cjs' }, app: { run: './app.cjs', restart: '1s' } },
          faults: { kill: ['db'] },
        },
        {
          'db.cjs': "require('node:net').createServer((one) => one.resume()).listen(80);",
          'app.cjs': `let failures = 0;
            setInterval(() => require('node:net').connect(80, 'db', () => (failures = 0)).end()
              .on('error', () => ++failures > 6 && process.exit(1)), 5000);`,
        },
      ),
    ),
  ],
  'calls-refused': 'names no setting',
  'loader-hook-ignored': [
    fitting('for a program', run(APP, app(HOOK + IDLE)), { says: ["runtime: 'node'"] }),
    fitting(
      'for a class',
      run(
        { ...OWN, protocol: './own.cjs' },
        {
          'own.cjs': `${HOOK}
            module.exports = () => ({ receive() {}, observe: () => ({ decisions: [1] }) });`,
        },
      ),
      { omits: ["runtime: 'node'", 'nothing-refused'] },
    ),
  ],
  unconfirmed: 'names no setting',
  'no-traps': 'names no setting',
  'operation-pending': [stopping(APP, app(PENDING))],

  'no-request-succeeded': [
    fitting(
      'with a setup',
      run(
        { ...SERVICE, setup: './setup.cjs' },
        { ...service('response.writeHead(500).end();'), ...SETUP },
      ),
      { says: ['what `setup` does'], omits: ['needs a setup'] },
    ),
    fitting('of try, without --setup', trying('500', ['/orders']), { says: ['--setup'] }),
    fitting(
      'of try, with --setup',
      trying('500', ['/orders', '--setup', 'node setup.cjs'], SETUP),
      {
        omits: ['--setup'],
      },
    ),
  ],
  'late-server': [
    gone(
      'with `ready`',
      run(
        {
          ...APP,
          programs: { app: { run: './app.cjs', ready: { port: 80 } }, peer: { run: './peer.cjs' } },
          faults: [PAUSE],
        },
        {
          ...app("setTimeout(() => require('node:net').createServer().listen(80), 4000);"),
          'peer.cjs': "require('node:net').connect(80, 'app').on('error', () => {});",
        },
      ),
    ),
  ],
  'stops-without-faults': 'names no setting',
  'read-always-fails': 'names no setting',
  'write-invalid': [
    gone('with `skip`', run({ ...failingWrite.fields, ...SKIPPING_WRITES }, failingWrite.files)),
  ],

  'raft-other-shape': 'names no setting',
  'raft-term-lost': 'names no setting',
  'raft-commit-on-minority': 'names no setting',
  'raft-entry-lost': 'names no setting',
  'raft-vote-changed': 'names no setting',
  'raft-votes-missing': 'names no setting',
  'raft-old-term-committed': 'names no setting',
  'raft-only-elects': 'names no setting',
  'raft-step-unexplained': [
    gone('with `skip`', run({ ...OWN, skip: ['raft/leader-has-votes'] }, own(electingItself))),
  ],
  'counted-not-stored': 'names no setting',
  'raft-no-server': 'names no setting',
  'raft-no-leader': [stopping(...reporting("role: 'follower', log: []", 'election-safety'))],
  'raft-no-entry': withAndWithoutClient("role: 'leader', log: []", 'log-matching'),
  'raft-no-commit': withAndWithoutClient(
    "role: 'leader', log: [{ term: 1 }]",
    'state-machine-safety',
  ),
  'raft-liveness-untested': [
    fitting(
      'with `electionTimeoutMs`',
      run(...reporting("role: 'follower', log: [], electionTimeoutMs: 99999", 'liveness')),
      { omits: ['observe `electionTimeoutMs`'] },
    ),
  ],

  'dependency-unused': 'names no setting',
  'only-health-check': 'names no setting',
  'behind-login': [
    fitting('with URLs and a header', trying('401', ['/orders', ...KEY]), {
      says: ['correct the credentials'],
      omits: ['say how to log in', 'name the URLs'],
    }),
    fitting('with a login', trying("url === '/login' ? 200 : 403", ['/orders', ...LOGIN]), {
      says: ['log in as a user'],
      omits: ['say how to log in'],
    }),
  ],
  'no-write-succeeded': 'names no setting',
  'login-failed': [
    fitting('with a login', trying('401', ['/orders', ...LOGIN]), {
      says: ['Correct the request in --login'],
      omits: ['Say how to log in'],
    }),
  ],
  'guesses-unserved': 'names its cause',
};
