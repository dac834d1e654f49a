/** The tests of programs among the corrected verdicts. Paths are relative to their own folder. */
import type { Programs } from 'schism/programs';

type Rules = Readonly<Record<string, (programs: Programs) => boolean>>;

export interface ProgramTest {
  readonly files: Readonly<Record<string, string>>;
  /** As a scenario has them. */
  readonly fields: object;
  readonly rules?: { readonly always: Rules } | { readonly eventually: Rules };
  readonly runs: number;
}

const PAIR = { store: { run: './store.cjs' }, app: { run: './app.cjs' } };
const isWell = ({ app = [] }: Programs): boolean => app.every((one) => one['isWell'] === true);

/** After a kill, this many starts fail. The run ends before the third. */
export function restarting(failures: number, more = {}): ProgramTest {
  const app = `const fs = require('node:fs');
    fs.appendFileSync('/tmp/starts', '.');
    const restarts = fs.statSync('/tmp/starts').size - 1;
    if (restarts > 0 && restarts <= ${failures}) process.exit(1);
    require('node:net').createServer().listen(80);`;
  const programs = { app: { run: './app.cjs', restart: '2s' } };
  const fields = { programs, faults: ['kill'], duration: '2s', ...more };
  return { files: { 'app.cjs': app }, fields, runs: 4 };
}

/** Its restarts outlast the run. Then its rule fails: in any case, or only after a kill. */
export function expiring(needsKill: boolean): ProgramTest {
  const { files, ...test } = restarting(5);
  const app = `const { observe } = require('schism/observe');
    const disk = require('node:fs');
    const isRestart = disk.existsSync('/tmp/starts');
    const isLate = () => new Date().getUTCSeconds() >= 6;
    const report = () => observe({ isWell: !isLate() || (${needsKill} && !isRestart) });
    report();
    setInterval(report, 1000);
    ${files['app.cjs']}`;
  const isNeverIll = ({ app: all = [] }: Programs): boolean =>
    all.every((one) => one['isWell'] !== false);
  return { ...test, files: { 'app.cjs': app }, rules: { always: { valid: isNeverIll } } };
}

/** A client with a heartbeat of 45 s, which must say where to resume when it reconnects. */
export function subscribing(resumes: boolean): ProgramTest {
  const store = `require('node:net').createServer((socket) => {
    socket.on('error', () => {}).once('data', (last) => {
      let tick = Number(last);
      setInterval(() => socket.write(++tick + '\\n'), 1000);
    });
  }).listen(80);`;
  const app = `const { observe } = require('schism/observe');
    let last = 0;
    observe({ isWell: true });
    (function open() {
      const input = require('node:net').connect(80, 'store').on('close', open);
      input.setTimeout(45_000, () => input.destroy()).write(String(${resumes} ? last : 0));
      require('node:readline').createInterface({ input }).on('error', () => {})
        .on('line', (line) => observe({ isWell: Number(line) === ++last }));
    })();`;
  return {
    files: { 'store.cjs': store, 'app.cjs': app },
    fields: { programs: PAIR, faults: { blackhole: ['app'] }, machine: 'mild', duration: '5s' },
    rules: { always: { ordered: isWell } },
    runs: 8,
  };
}

export const SLOW_STORE = `require('node:net').createServer((socket) => {
  socket.on('error', () => {}).on('data', () => setTimeout(() => socket.write('.'), 300));
}).listen(80);`;

/** A worker without a timeout, which must poll again after a reconnect. */
export function polling(pollsAgain: boolean): ProgramTest {
  const app = `const { observe } = require('schism/observe');
    let idle;
    observe({ isWell: false });
    (function open(polls) {
      const socket = require('node:net').connect(80, 'store').on('error', () => {});
      socket.on('close', () => setTimeout(open, 200, ${pollsAgain})).on('data', () => {
        observe({ isWell: true });
        clearTimeout(idle);
        idle = setTimeout(observe, 500, { isWell: false });
        socket.write('.');
      });
      if (polls) socket.write('.');
    })(true);`;
  const known = [{ invariant: 'eventually/works', key: 'stuck on a half-open connection' }];
  return {
    files: { 'store.cjs': SLOW_STORE, 'app.cjs': app },
    fields: { programs: PAIR, faults: { crash: ['store'] }, duration: '10s', known },
    rules: { eventually: { works: isWell } },
    runs: 4,
  };
}

/** A job that sends these commands to Redis, and ignores the replies. */
export function writing(...commands: string[]): ProgramTest {
  const text = JSON.stringify(commands.map((command) => `${command}\r\n`).join(''));
  const app = `require('node:net').connect(6379, 'store').resume().write(${text});`;
  const programs = { store: { run: 'redis' }, app: { run: './app.cjs', after: ['store'] } };
  const fields = { programs, faults: { pause: ['app'] }, duration: '1s' };
  return { files: { 'app.cjs': app }, fields, runs: 4 };
}

/** An operator changes the leader. The driver learns the new one only from a refusal. */
export function redirecting(newLeader: 'b' | 'none'): ProgramTest {
  const store = `const values = {};
    let leader = 'a';
    require('node:http').createServer(({ url }, response) => {
      const [, key, value, via] = url.split('/');
      if (key === 'resign') leader = '${newLeader}';
      if (via && via !== leader) return response.writeHead(421).end();
      if (via) values[key] = Number(value);
      response.end(JSON.stringify(values[key] ?? null));
    }).listen(80);`;
  const adapter = `import { NoEffect } from 'schism';
    export default (host) => {
      let leader = 'a';
      async function call(...path) {
        const reply = await fetch(['http:/', host, ...path].join('/'));
        if (reply.ok) return reply.json();
        leader = 'b';
        throw new NoEffect('not the leader');
      }
      return {
        read: ({ key }) => call(key),
        write: ({ key, value }) => call(key, value, leader),
        commands: { resign: () => call('resign') },
      };
    };`;
  const requests = [
    { at: '0ms', client: 1, body: { type: 'write', key: 0, value: 1 } },
    { at: '500ms', client: 1, body: { type: 'resign' } },
  ];
  const fields = {
    programs: { store: { run: './store.cjs' } },
    workload: {
      kind: 'register',
      adapter: './adapter.mjs',
      cas: false,
      commands: ['resign'],
      requests,
    },
    faults: {},
    duration: '1s',
    recovery_time: '2s',
  };
  return { files: { 'store.cjs': store, 'adapter.mjs': adapter }, fields, runs: 2 };
}
