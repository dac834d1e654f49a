/** A wrong adapter or workload is no violation, and no pass. */
import { expect } from 'vitest';
import { slow } from '../../helpers/slow.ts';
import { optionsOf, steps, useEngine } from './engine.ts';

const { adapterWith, file, run, schism } = useEngine();

const READ = '    read,';
const ADD = "edit('add', element),";

slow.each([
  ['export async', 'export const other = async', 2, /expected a function as the default/],
  [
    '    remove: (',
    '    delete: (',
    2,
    /:\d+: the adapter's open failed: it lacks remove.*remove: false/,
  ],
  [READ, 'read: () => 3,', 2, /read failed: it returned 3; expected an array of strings/],
  [READ, "read: () => ['old'],", 2, /it returned old; expected no element before the first edit/],
  [READ, 'read: () => read().map((id) => ({ id })),', 2, /expected only the strings that add/],
  ['saved: () => ', 'saved: () => false, unused: () => ', 2, /saved failed: it returned false/],
  [ADD, 'console.log(`full`),', 3, /replica-1 last printed: full/],
  [ADD, 'element.text.length,', 2, /mjs:\d+: the adapter's add failed: TypeError/],
  [ADD, "{ throw new Error('read-only'); },", 3, /add\(\) of replica-1 throws Error: read-only/],
  [ADD, 'element,', 3, /replica-1 has added edit0, but read\(\) of replica-1 has not shown/],
  ["edit('remove', element),", 'element,', 3, /replica-2 has removed edit0, but read\(\)/],
  [
    'connect(7000',
    'connect(7001',
    3,
    /open\(\) of replica-1 has not returned in 1m[^]*has not connected to any/,
  ],
  [
    'pending.length === 0 || new Promise((done) => waiting.push(done))',
    'new Promise(() => {})',
    3,
    /saved\(\) of replica-1 has not returned/,
  ],
  [
    'const own = [];',
    "throw new Error('no login');",
    3,
    /open\(\) of replica-1 throws Error: no login/,
  ],
  ['const own = [];', 'const own = []; setTimeout(process.exit, 5, 7);', 3, /exited with code 7/],
])('an adapter with "%s" as "%s"', async (old, text, code, message) => {
  const result = await run({ workload: { adapter: adapterWith(old, text) } });
  expect(result).toEqual([code, expect.stringMatching(message)]);
});

slow.each([
  [{ workload: { commands: ['snapshot'] } }, 'replicas have no commands'],
  [{ workload: { cas: false } }, 'cas applies to the kind register only'],
  [{ workload: { kind: 'set', durable: true } }, 'durable applies to the kind replicas only'],
  [{ workload: steps('1 3 saved') }, 'there is no client 3'],
  [{ workload: steps('1 1 write') }, 'request 1 is not one of this workload'],
  [{ workload: steps('1 1 add edit1', '2 2 add edit1') }, 'request 2 adds an element again'],
  [{ workload: { adapter: file('', 'py') } }, 'replicas need a JavaScript or TypeScript module'],
  [
    { programs: { replica: { run: 'redis' } }, workload: { program: 'server' } },
    'rename the program',
  ],
  [{ programs: { redis: { run: 'redis' } } }, 'which is the server of the replicas: server, redis'],
  [{ faults: { kill: ['newcomer'] } }, '"newcomer" is a client or a job'],
])('the workload %j', async (given, message) => {
  expect(await schism('run', optionsOf(given))).toEqual([2, expect.stringContaining(message)]);
});
