/** The story of a history's violation, with servers that report no state. Every run has seed 1. */
import { expect, test } from 'vitest';
import { catalogue } from '../../sim/load/registry/index.ts';
import { openScenario } from '../../sim/load/run/index.ts';
import { NodeLog } from '../../sim/programs/story/logs.ts';
import { Timeline } from '../../sim/programs/story/timeline.ts';
import { runScenario } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { nodeWith } from '../maelstrom/harness.ts';
import { Project } from './adapter/project.ts';

const project = new Project();

/** db-1 confirms a write at db-2's reply, even if that is a refusal. */
const SERVER = `
  import dgram from 'node:dgram'; import fs from 'node:fs'; import net from 'node:net';
  import { hostname } from 'node:os';
  const peer = hostname() === 'db-1' ? 'db-2' : 'db-1';
  const socket = dgram.createSocket('udp4').bind(7000);
  const send = (message) => socket.send(JSON.stringify(message), 7000, peer);
  let writer;
  setInterval(() => send({ type: 'beat' }), 50);
  socket.on('message', (bytes) => {
    const { type } = JSON.parse(bytes);
    fs.appendFileSync('server.log', 'a message\\n');
    if (type === 'copy') send({ type: 'copied', count: 0 });
    if (type === 'copied') writer.end(Buffer.from([1, 0]));
  });
  net.createServer((client) => client.on('data', ([isWrite, key, value]) => {
    if (!isWrite) return client.end(Buffer.from([1, 0]));
    writer = client;
    send({ type: 'copy', entry: [key, value] });
  })).listen(80);`;

const ADAPTER = `
  import net from 'node:net';
  export default (host) => {
    const call = (...bytes) => new Promise((done) =>
      net.connect(80, host).on('data', () => done(null)).write(Buffer.from(bytes)));
    return { read: () => call(0, 0), write: ({ key, value }) => call(1, key, value) };
  };`;

slow(
  'over sockets, it has the operations and the reply behind them, and folds routine',
  async () => {
    project.write('refusing.mjs', SERVER);
    const requests = [
      { at: '200ms', client: 1, body: { type: 'write', key: 1, value: 7 } },
      { at: '1500ms', client: 2, body: { type: 'read', key: 1 } },
    ];
    const bridge = { sides: [['db-1'], ['db-2']], bridge: ['client-1', 'client-2'] };
    const [code, text] = await project.run({
      programs: { db: { run: './refusing.mjs', count: 2 } },
      workload: { adapter: project.adapter(ADAPTER), cas: false, requests },
      faults: [{ at: '700ms', for: '500ms', bridge }],
      recovery_time: '1s',
    });
    expect(code, text).toBe(1);
    const story = text.slice(0, text.indexOf('Final state'));
    const inOrder = [
      'client-1 begins write key=1 value=7 at db-1',
      'db-1 → db-2 copy',
      'db-2 → db-1 copied count=0',
      'client-1 ends write key=1 value=7: ok',
      'The network splits',
      'client-. begins read key=1 at db-',
      'client-. ends read key=1',
    ];
    expect(story).toMatch(new RegExp(inOrder.join('[^]*')));
    expect(story).not.toMatch(/bytes|connect/);
    expect(story.match(/db-1 appends to/g)).toHaveLength(1);
    expect(story.match(/db-1 → db-2 beat \(not received/g)).toHaveLength(1);
    expect(text).toMatch(/omitted: .*\d binary messages/);
  },
);

slow("a Maelstrom node's violation keeps its operations and its former key", async () => {
  const bin = nodeWith(
    'forgets',
    "reply(body.type === 'write' ? {} : { type: 'error', code: 20 });",
  );
  const operations = [
    { at: '100ms', client: 'c1', body: { type: 'write', key: 1, value: 7 } },
    { at: '200ms', client: 'c1', body: { type: 'read', key: 1 } },
  ];
  const text = JSON.stringify({
    maelstrom: { bin: './forgets.cjs', workload: 'lin-kv', node_count: 1, operations },
  });
  const opened = await openScenario(text, `${bin}.yaml`, catalogue);
  expect(opened.ok && runScenario(opened.open.prepare('1')).violation).toMatchObject({
    formerKey: 'lin-kv',
    operations: [{ isInConflict: true }, { isInConflict: true }],
  });
});

test.each([
  [
    'main.rs:41',
    [
      'stack backtrace:',
      '   0: rust_begin_unwind',
      '   1: core::panicking::panic',
      '        at /rustc/90b3/library/core/src/panicking.rs:72:14',
      '   2: raft::append',
      '        at ./src/main.rs:41:9',
    ],
  ],
  [
    'raft.go:12',
    [
      'goroutine 7 [running]:',
      'runtime/debug.Stack()',
      '\t/usr/lib/go/src/runtime/debug/stack.go:24 +0x5e',
      'main.(*Raft).append(0xc0000a2000)',
      '\t/app/raft.go:12 +0x1d',
    ],
  ],
  ['peer.rs:42', ['   1: store::net::on_frame', '        at ./src/net/peer.rs:42:9']],
  ['log.cc:7', ['#1 0x4011 in raft::node::append /app/src/runtime/log.cc:7:3']],
  ['wal.py:4', ['  File "/app/lib/python_store/wal.py", line 4, in append']],
  [
    'peer.go:30',
    [
      'goroutine 7 [running]:',
      'panic({0x4a1, 0x52})',
      '\t/usr/lib/go/src/runtime/panic.go:770 +0x132',
      'store/src/net.(*Peer).onFrame(0x0)',
      '\t/app/src/net/peer.go:30 +0x1d',
      'created by net/http.(*Server).Serve in goroutine 1',
      '\t/usr/lib/go/src/net/http/server.go:3285 +0x4b4',
    ],
  ],
  [
    'node.py:9, raft.py:3',
    [
      'Traceback (most recent call last):',
      '  File "/app/node.py", line 9, in main',
      '    append(entry)',
      '  File "/app/raft.py", line 3, in append',
      '    last = log[5]',
    ],
  ],
  [
    'at Raft.append (Raft.java:8)',
    ['\tat java.base/java.util.ArrayList.get(ArrayList.java:427)', '\tat Raft.append(Raft.java:8)'],
  ],
])('a backtrace is one line: %s', (places, frames) => {
  const timeline = new Timeline(['n0']);
  const log = new NodeLog(timeline, 0);
  for (const text of ['append(5)', ...frames, 'IndexError: 5']) log.tell(text, timeline.instant());
  expect(timeline.sorted().map(({ text }) => text)).toEqual([
    'n0 logs: append(5)',
    `n0 logs a backtrace: ${places}`,
    'n0 logs: IndexError: 5',
  ]);
});
