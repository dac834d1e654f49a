/** Each symptom has a wrong sync engine that shows it. The right one passes in the same run. */
import { expect } from 'vitest';
import { slow } from '../../helpers/slow.ts';
import { steps, useEngine } from './engine.ts';

const { adapterWith, file, run, schism } = useEngine();

const passed = [0, expect.stringContaining('passed')];
const fails = (text: string) => [1, expect.stringContaining(`workload/replicas: ${text}`)];

const breakAt = (ms: number) => ({ at: `${ms}ms`, break: 'replica-1' });
/** The first replica gets no reply from 0 ms on, and its connection breaks at 500 ms. */
const lostReply = [
  { at: '0ms', 'one-way': { from: 'server', to: 'replica-1' }, for: '600ms' },
  breakAt(500),
];
const whileOffline = { faults: [breakAt(100)], workload: steps('200 1 add edit1') };

slow.each([
  ['drops pending', whileOffline, 'edit1 is lost: no replica has it, although replica-1 added it'],
  [
    'sends once',
    whileOffline,
    'edit1 does not arrive: replica-1 has it, but replica-2 still lacks',
  ],
  [
    'applies twice',
    { faults: lostReply, workload: steps('100 1 add edit1') },
    'edit1 is a duplicate',
  ],
  [
    'adds again',
    { faults: [breakAt(900)], workload: steps('100 1 add edit1', '300 2 remove edit1') },
    'edit0 has returned after replica-2 removed it',
  ],
  [
    'own first',
    { workload: steps('100 1 add edit1', '300 2 add edit2') },
    'the replicas have diverged: replica-1 has edit1 before edit2, and replica-2 has it after',
  ],
  [
    'dials once',
    { faults: lostReply, workload: steps('100 1 close', '200 1 open') },
    'replica-1 never opens: open() has not returned',
  ],
  [
    'drops waiters',
    { faults: [breakAt(100)], workload: steps('200 1 add edit1', '200 1 saved') },
    'replica-1 never saves edit1: saved() has not returned',
  ],
  [
    'no heartbeat',
    { faults: [{ at: '50ms', blackhole: 'replica-1' }], workload: steps('100 2 add edit1') },
    'replica-1 is stuck on a half-open connection to server',
  ],
])('the bug "%s"', async (BUG, given, text) => {
  expect(await run({ ...given, env: { BUG } })).toEqual(fails(text));
  expect(await run(given)).toEqual(passed);
});

slow('a killed or closed replica may lose an unsaved edit, but not a saved one', async () => {
  const faults = [breakAt(100), { at: '300ms', kill: 'replica-1', for: '100ms' }];
  expect(await run({ faults, workload: steps('200 1 add edit1') })).toEqual(passed);
  const leaves = steps('200 1 add edit1', '210 1 close');
  expect(await run({ faults: [breakAt(100)], workload: leaves })).toEqual(passed);
  const adapter = adapterWith('pending.length === 0 || new', 'true || new');
  const workload = { adapter, ...steps('200 1 add edit1', '200 1 saved') };
  expect(await run({ faults, workload })).toEqual(
    fails("edit1 is lost: no replica has it, although replica-1's saved()"),
  );
});

slow('an edit that only the server has does not arrive, and is not lost', async () => {
  const hides = "list.filter((one) => one !== 'edit1' || hostname() === 'newcomer');";
  const adapter = adapterWith(
    'list.toSorted((a, b) => isOwn(b) - isOwn(a)) : list;',
    `list : ${hides.replace('hostname', "process.getBuiltinModule('os').hostname")}`,
  );
  const workload = { adapter, ...steps('100 1 add edit1') };
  expect(await run({ workload })).toEqual(fails('edit1 does not arrive: newcomer has it'));
});

slow('a half-open connection hides no failure of the other replicas', async () => {
  const given = {
    env: { BUG: 'no heartbeat' },
    faults: [{ at: '50ms', blackhole: 'replica-3' }, breakAt(100)],
    known: [
      { invariant: 'workload/replicas', key: 'stuck on a half-open connection', continue: true },
    ],
  };
  const workload = { clients: 3, ...steps('200 1 add edit1', '900 2 add edit2') };
  const accepted = expect.stringMatching(/accepted +workload\/replicas[^]*only known failures/);
  expect(await run({ ...given, workload })).toEqual([0, accepted]);
  const adapter = adapterWith("BUG !== 'sends once'", 'false');
  expect(await run({ ...given, workload: { ...workload, adapter } })).toEqual(
    fails('edit1 does not arrive'),
  );
});

slow('a replica must accept an edit after the faults, but may refuse the first tries', async () => {
  const refusing = (condition: string) => ({
    ...steps(),
    adapter: adapterWith(
      "edit('add', element),",
      `{ if (${condition}) throw new Error('busy'); edit('add', element); },`,
    ),
  });
  expect(await run({ workload: refusing('/^last[1-4]$/.test(element)') })).toEqual(passed);
  const always = await run({ workload: refusing("element !== 'edit0'") });
  expect(always).toEqual([
    1,
    expect.stringMatching(/never saves last\d+: add\(\) still throws Error: busy/),
  ]);
});

slow('a replica whose process ends in every edit, or whose read hangs, fails', async () => {
  const exiting = "(element === 'edit0' ? edit('add', element) : process.exit(0)),";
  const exits = await run({ workload: { adapter: adapterWith("edit('add', element),", exiting) } });
  expect(exits).toEqual([1, expect.stringMatching(/never (?:saves last|opens)/)]);
  const hang = `function read() {
    if (own.some((one) => one.element === 'edit1')) return new Promise(() => {});`;
  const workload = { adapter: adapterWith('function read() {', hang), ...steps('100 1 add edit1') };
  expect(await run({ workload })).toEqual(fails('replica-1 never opens: read() still throws'));
});

slow('a document may be unreadable while it loads', async () => {
  const adapter = adapterWith('    dial(false);', '    dial(false); resolve();');
  expect(await run({ workload: { adapter, ...steps('100 1 add edit1') } })).toEqual(passed);
});

slow('an unused dead connection does not excuse a replica that has reconnected', async () => {
  const spare = "const own = []; connect(7000, host).on('error', () => {});";
  const given = { env: { BUG: 'sends once' }, faults: [{ at: '50ms', blackhole: 'replica-1' }] };
  const workload = { adapter: adapterWith('const own = [];', spare), ...steps('100 1 add edit1') };
  expect(await run({ ...given, workload })).toEqual(fails('edit1 does not arrive'));
});

slow('saved does not count before a synchronous sync has reached the disk', async () => {
  const sync = `saved() {
    const fs = process.getBuiltinModule('fs');
    fs.writeFileSync('/outbox', JSON.stringify(pending), { flush: true });
  }, unused: () => true ||`;
  const workload = {
    adapter: adapterWith('saved: () => pending.length === 0 ||', sync),
    ...steps('200 1 add edit1', '200 1 saved'),
  };
  const crashingAt = (at: string) => [breakAt(100), { at, crash: 'replica-1', for: '100ms' }];
  const given = { workload, disk: { sync_ms: 50 } };
  expect(await run({ ...given, faults: crashingAt('220ms') })).toEqual(passed);
  // This adapter never reads its outbox.
  expect(await run({ ...given, faults: crashingAt('280ms') })).toEqual(fails('edit1 is lost'));
});

slow('an adapter without saved passes with a warning', async () => {
  const workload = { adapter: adapterWith('saved: ', 'save: '), ...steps() };
  expect(await run({ workload })).toEqual([0, expect.stringContaining('has no saved()')]);
});

slow('nothing is demanded while a fault lasts', async () => {
  const faults = [{ at: '100ms', isolate: 'replica-1' }];
  expect(await run({ faults })).toEqual([
    3,
    expect.stringContaining('a fault has lasting effects'),
  ]);
});

slow('different orders are a gap until the test says whether order matters', async () => {
  const withOrder = (ordered?: boolean) =>
    run({ env: { BUG: 'own first' }, workload: { ordered } });
  expect(await withOrder()).toEqual([3, expect.stringContaining('`ordered: true`')]);
  expect(await withOrder(false)).toEqual(passed);
});

slow('a read that sets a timer, or takes time, does not keep its replica busy', async () => {
  for (const before of [
    'setTimeout(() => {});',
    'await new Promise((done) => setTimeout(done));',
  ]) {
    const adapter = adapterWith('function read() {', `async function read() { ${before}`);
    expect(await run({ workload: { adapter }, max_events: 3000 })).toEqual(passed);
  }
});

slow('replicas need no server, no close and no remove', async () => {
  const adapter = file(`import { createSocket } from 'node:dgram';
    export default (_, hosts) => {
      const elements = new Set();
      const socket = createSocket('udp4').bind(7000);
      socket.on('message', (text) => {
        for (const one of JSON.parse(text)) elements.add(one);
      });
      const gossip = (peer) => socket.send(JSON.stringify([...elements]), 7000, peer);
      setInterval(() => hosts.forEach(gossip), 500);
      return { add: ({ element }) => elements.add(element), read: () => elements };
    };`);
  const requests = steps('100 1 add edit1', '900 1 close', '1000 1 open');
  const workload = { kind: 'replicas', adapter, remove: false, ordered: false, ...requests };
  expect(await schism('run', { programs: {}, workload, duration: '2s' })).toEqual(passed);
});
