/**
 * Every public member of Node's modules exists in a simulation. It works or throws "not simulated".
 */
import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { getRealm } from '../../../sim/programs/node/host.ts';
import { runPrograms } from '../run-programs.ts';
import { slow } from '../../helpers/slow.ts';

/** Objects whose methods are compared, beside the exports of the modules. */
const SAMPLES = [
  'globalThis',
  'navigator',
  'performance',
  'new Blob([])',
  `require('fs').statSync('.')`,
  `new (require('async_hooks').AsyncLocalStorage)()`,
  `new (require('dns').Resolver)()`,
  'crypto.subtle',
  'setTimeout(() => {}, 1)',
  'setImmediate(() => {})',
  `new (require('net').Socket)()`,
  `require('net').createServer()`,
  `new (require('tls').TLSSocket)()`,
  `require('tls').createServer()`,
  `require('https').createServer()`,
  `require('http2').createServer()`,
  `require('dgram').createSocket('udp4')`,
  `require('readline').createInterface(new (require('stream').PassThrough)())`,
];

/** Members that Node has and does not document. */
const UNDOCUMENTED = new Set(
  'constructor context convertALPNProtocols createTask domain moduleLoadList noProcessWarnings'
    .split(' ')
    .concat('openStdin', 'Performance', 'runMain', 'sendto'),
);
// It is a global only because the real Node reads the program from its standard input.
UNDOCUMENTED.add('require');

const walk = (subjects: readonly string[]) => `
  const all = [${subjects.map((one) => `[${JSON.stringify(one)}, () => ${one}]`).join()}];
  for (const [subject, get] of all) {
    const names = [];
    let one = get();
    const isModule = /^require\\('[^']+'\\)$/.test(subject);
    for (; one && Object.getPrototypeOf(one); one = !isModule && Object.getPrototypeOf(one)) {
      for (const name of Object.getOwnPropertyNames(one)) {
        const { value, enumerable } = Object.getOwnPropertyDescriptor(one, name);
        const isClass = subject === 'globalThis' && /^[A-Z]/.test(name);
        const isPublic = typeof value === 'function' || (isModule && enumerable) || isClass;
        if (/^[a-z]/i.test(name) && (IS_SIMULATED || isPublic)) names.push(name);
      }
    }
    console.log(JSON.stringify([subject, names]));
  }
  process.exit(0);`;

slow('no member of a module is absent', async () => {
  const { inside } = await getRealm();
  const text = walk([...inside.simulatedNames.map((name) => `require('${name}')`), ...SAMPLES]);
  const input = `const IS_SIMULATED = false; ${text}`;
  const printed = execFileSync(process.execPath, ['--no-warnings'], { input, encoding: 'utf8' });
  const real = printed.trim().split('\n');
  const { said, violation } = await runPrograms({ one: `const IS_SIMULATED = true; ${text}` });
  expect(violation).toBe(null);
  const parse = (line: string) => JSON.parse(line.replace(/^one: /, '')) as [string, string[]];
  const ours = new Map(said.map(parse));
  expect(real).toHaveLength(inside.simulatedNames.length + SAMPLES.length);
  const absent = real
    .map(parse)
    .flatMap(([subject, names]) =>
      names
        .filter((name) => ours.get(subject)?.includes(name) !== true && !UNDOCUMENTED.has(name))
        .map((name) => `${subject}.${name}`),
    );
  expect(absent).toEqual([]);
});

slow('call sites name the source, whatever has been compiled before', async () => {
  for (const line of [1, 2]) {
    const { said } = await runPrograms({
      one: `${'\n'.repeat(line - 1)}const [site] = require('util').getCallSites();
        console.log(site.scriptName, site.lineNumber - ${line});`,
    });
    expect(said).toEqual(['one: /app/one.ts 0']);
  }
});

slow('every way to read the date gives the simulated one', async () => {
  const { said } = await runPrograms({
    one: `const now = 'Temporal.Now.instant().toString()';
      console.log(eval(now), require('vm').runInNewContext(now));
      console.log(Temporal.Now.instant().toLocaleString().replace(/\\s/g, ' '));
      const format = new Intl.DateTimeFormat();
      console.log(format.format(), format.formatToParts().at(-1).value);
      console.log(require('crypto').randomUUIDv7().slice(0, 13));`,
  });
  expect(said).toEqual([
    'one: 2026-01-01T00:00:00Z 2026-01-01T00:00:00Z',
    'one: 1/1/2026, 12:00:00 AM',
    'one: 1/1/2026 2026',
    'one: 019b76da-a800',
  ]);
});

test.each([
  [`require('tls').createSecureContext({ crl: 'x' })`, 'the option crl of TLS'],
  [`new (require('tls').TLSSocket)().getFinished()`, 'TLSSocket.getFinished'],
  [`require('util').debounce(() => {}, 1)`, 'util.debounce'],
  [`require('zlib').ZipFile.openSync('a.zip')`, 'zlib.ZipFile.openSync'],
  [
    `require('http').setGlobalProxyFromEnv({ HTTP_PROXY: 'http://a' })`,
    'http.setGlobalProxyFromEnv',
  ],
  [`require('crypto').subtle.digest('SHA3-256', Buffer.of()).catch(() => {})`, 'of crypto.subtle'],
  [`require('v8').writeHeapSnapshot()`, 'v8.writeHeapSnapshot'],
  [
    `require('readline').createInterface({ input: process.stdin, terminal: true })`,
    'the option terminal of readline',
  ],
])('%s is reported as not simulated', async (code, name) => {
  const skip = ['programs/nothing-refused'];
  const { said } = await runPrograms({ one: `try { ${code}; } catch {}` }, { skip });
  expect(said.join()).toContain(`${name} is not simulated: `);
});
