/** The simulated kernel's TCP behaviour: timers, handshakes and buffers under faults. */
import { describe, expect } from 'vitest';
import { runPrograms } from '../run-programs.ts';
import { slow } from '../../helpers/slow.ts';

const prelude = `import net from 'node:net';
  import dns from 'node:dns/promises';
  const say = (...what) => console.log(...what, 'at', Math.round(performance.now() / 100) / 10);
  const at = (ms, call) => setTimeout(call, ms);
  const dial = (host = 'server') => net.connect(80, host).on('error', (error) => say(error.code));`;
const serve = (onSocket: string) =>
  `net.createServer((socket) => { socket.on('error', () => {}); ${onSocket} }).listen(80);`;
const listener = serve(`socket.on('data', (data) => say(String(data)))`);
const cut = { partition: [['server'], ['client']] };

/** What both programs print; times are seconds. Splits are off, so that chunks can be compared. */
async function said(server: string, client: string, faults: object[], more: object = {}) {
  const programs = { server: prelude + server, client: prelude + client };
  const rest = { duration: '1000s', faults, machine: { split_writes: false }, ...more };
  const told = await runPrograms(programs, rest);
  expect(told.violation).toBeNull();
  return told.said;
}

describe('retransmission', () => {
  const client = `const socket = dial(); at(21_000, () => socket.write('old'));`;

  slow('backs off, so that a new connection overtakes the old one', async () => {
    const fresh = `at(25_100, () => dial().write('new'));`;
    // Sent again 0.2, 0.6, 1.4, 3.0 and 6.2 s after the write.
    expect(await said(listener, client + fresh, [{ at: '20s', ...cut, for: '5s' }])).toEqual([
      'server: new at 25.1',
      'server: old at 27.2',
    ]);
  });

  slow('is immediate on a mild machine', async () => {
    const faults = [{ at: '20s', ...cut, for: '5s' }];
    expect(await said(listener, client, faults, { machine: 'mild' })).toEqual([
      'server: old at 25',
    ]);
  });

  slow.each([
    ['a partition', { ...cut, for: '950s' }],
    ['a power cut', { crash: 'server', for: '950s' }],
    ['a blackhole', { blackhole: 'client' }],
  ])('ends in ETIMEDOUT after 924.6 s of %s, and the bytes never arrive', async (_, fault) => {
    expect(await said(listener, client, [{ at: '20s', ...fault }])).toEqual([
      'client: ETIMEDOUT at 945.6',
    ]);
  });
});

describe('keep-alive', () => {
  const client = `const socket = dial().setKeepAlive(true, 2000).resume();`;
  const short = { duration: '60s' };

  slow.each([
    ['a paused peer', { pause: 'server', for: '40s' }],
    ['its own pause', { pause: 'client', for: '40s' }],
    ['a delayed message', { delay: '20s', for: '1100ms' }],
    ['a short partition', { ...cut, for: '8s' }],
  ])('outlasts %s', async (_, fault) => {
    expect(await said(listener, client, [{ at: '1s', ...fault }], short)).toEqual([]);
  });

  slow.each([
    ['a blackhole', { blackhole: 'server' }],
    ['a power cut', { crash: 'server' }],
    ['a one-way partition of the replies', { 'one-way': { from: 'server', to: 'client' } }],
  ])('detects %s after ten probes', async (_, fault) => {
    expect(await said(listener, client, [{ at: '1s', ...fault }], short)).toEqual([
      'client: ETIMEDOUT at 12',
    ]);
  });

  slow('does not probe while data is unacknowledged', async () => {
    const writer = `${client} at(1500, () => socket.write('x'));`;
    expect(await said(listener, writer, [{ at: '1s', blackhole: 'server' }])).toEqual([
      'client: ETIMEDOUT at 926.1',
    ]);
  });
});

describe('a one-sided break', () => {
  const server = serve(`socket.resume().on('close', () => say('closed')); say('accepted');`);
  const client = `dial().on('close', () => at(3000, dial));`;
  const fault = { at: '1s', 'one-sided-break': 'client' };

  slow.each([
    ['at once', [], 1],
    ['in a partition too', [{ at: '500ms', ...cut, for: '2s' }], 1],
    ['after its pause', [{ at: '500ms', pause: 'client', for: '2s' }], 2.5],
  ])('reaches only the named node, %s', async (_, before, seconds) => {
    expect(await said(server, client, [...before, fault])).toEqual([
      'server: accepted at 0',
      `client: ECONNRESET at ${seconds}`,
      `server: accepted at ${seconds + 3}`,
    ]);
  });

  slow('is a blackhole for the other end', async () => {
    const probing = `dial().setKeepAlive(true, 2000).resume();`;
    expect(await said(server, probing, [{ at: '1s', 'one-sided-break': 'server' }])).toEqual([
      'server: accepted at 0',
      'server: closed at 1',
      'client: ETIMEDOUT at 12',
    ]);
  });
});

describe('a paused process', () => {
  const pause = [{ at: '100ms', pause: 'server', for: '2s' }];

  slow('has its handshakes completed, and reads the backlog as one chunk', async () => {
    const client = `at(500, () => {
      const socket = dial().on('connect', () => say('connected'));
      for (const ms of [100, 200, 300]) at(ms, () => socket.write(String(ms)));
    });`;
    expect(await said(listener, client, pause)).toEqual([
      'client: connected at 0.5',
      'server: 100200300 at 2.1',
    ]);
  });

  slow('has connections to other ports refused', async () => {
    const client = `at(500, () => net.connect(81, 'server').on('error', (e) => say(e.code)));`;
    expect(await said(listener, client, pause)).toEqual(['client: ECONNREFUSED at 0.5']);
  });
});

slow('the kernel buffers 4 MB for a stalled reader, and a kill loses the rest', async () => {
  const server = serve(`let size = 0;
    at(2000, () => socket.on('data', (data) => (size += data.length)));
    socket.on('end', () => say(size));`);
  const client = `const socket = dial();
    socket.write(Buffer.alloc(3e6), () => {
      say('first');
      socket.write(Buffer.alloc(3e6), () => say('second'));
    });`;
  expect(await said(server, client, [{ at: '1s', kill: 'client' }])).toEqual([
    'client: first at 0',
    'server: 4194304 at 2',
  ]);
});

slow('only a reset can truncate a message', async () => {
  const server = serve(`let text = '';
    socket.on('data', (data) => (text += data));
    socket.on('close', (wasReset) => console.log(wasReset, text === 'a message'));`);
  const client = `for (let i = 0; i < 60; i++) {
    const socket = dial().on('connect', () => {
      socket.write('a message', () => (i % 2 ? socket.resetAndDestroy() : socket.end()));
    });
  }`;
  const programs = { server: prelude + server, client: prelude + client };
  const machine = { split_writes: true, late_chunks: true };
  const outcomes = new Set((await runPrograms(programs, { machine })).said);
  expect(outcomes).toEqual(
    new Set(['server: false true', 'server: true true', 'server: true false']),
  );
});

slow.each([true, false])(
  'writes 20 ms apart are joined only with late_chunks: %s',
  async (isLate) => {
    const client = `const socket = dial(); setInterval(() => socket.write('x'), 20);`;
    const machine = { split_writes: false, late_chunks: isLate };
    const lines = await said(listener, client, [], { machine, duration: '1s' });
    expect(lines.slice(2).some((line) => line.includes('xx'))).toBe(isLate);
  },
);

slow('a blackhole leaves new connections alone', async () => {
  const client = `const old = dial(); at(2000, () => { old.write('old'); dial().write('new'); });`;
  const faults = [{ at: '1s', blackhole: ['client', 'server'] }];
  expect(await said(listener, client, faults, { duration: '9s' })).toEqual(['server: new at 2']);
});

slow.each([
  [true, ['client: connected at 2', 'client: end at 2']],
  [false, ['client: ECONNREFUSED at 2']],
])('with proxied_ports: %s a killed server answers %j', async (isProxied, lines) => {
  const client = `at(2000, () => dial().resume()
    .on('connect', () => say('connected')).on('end', () => say('end')));`;
  const machine = { proxied_ports: isProxied };
  expect(await said(listener, client, [{ at: '1s', kill: 'server' }], { machine })).toEqual(lines);
});

describe('names', () => {
  const ask = `for (const ms of [500, 1500, 2500]) {
    at(ms, () => dns.lookup('server').then(({ address }) => say(address), (e) => say(e.code)));
  }`;
  const answers = async (fault: object) =>
    (await said(listener, ask, [{ at: '1s', ...fault }])).map((line) => line.split(' ')[1]);

  slow.each([
    [{ dns: 'client', for: '1s' }, ['10.0.0.1', 'EAI_AGAIN', '10.0.0.1']],
    [{ dns: 'server', for: '1s' }, ['10.0.0.1', '10.0.0.1', '10.0.0.1']],
    [{ dns: { nodes: 'server', to: 'client' }, for: '1s' }, ['10.0.0.1', '10.0.0.2', '10.0.0.1']],
    [{ 'new-address': 'server' }, ['10.0.0.1', '10.1.0.1', '10.1.0.1']],
  ])('under %j', async (fault, expected) => {
    expect(await answers(fault)).toEqual(expected);
  });

  slow('the old address of a host does not respond', async () => {
    const client = `at(2000, () => { dial('10.0.0.1'); dial().write('by name'); });`;
    expect(await said(listener, client, [{ at: '1s', 'new-address': 'server' }])).toEqual([
      // Its clock counts from its restart.
      'server: by name at 1',
      'client: ETIMEDOUT at 129',
    ]);
  });
});

slow.each([
  ["'127.0.0.1'", 'client: ECONNREFUSED'],
  ["'localhost'", 'client: ECONNREFUSED'],
  ["'0.0.0.0'", 'server: 10.0.0.2'],
  ["'server'", 'server: 10.0.0.2'],
  ['undefined', 'server: ::ffff:10.0.0.2'],
  ["'10.0.0.2'", 'server: EADDRNOTAVAIL'],
])('a server that listens on %s: %s', async (host, line) => {
  const server = `net.createServer((socket) => say(socket.remoteAddress))
    .on('error', (error) => say(error.code)).listen(80, ${host});`;
  expect((await said(server, 'dial();', []))[0]).toBe(`${line} at 0`);
});

slow('the file of a Unix socket outlives a kill', async () => {
  const server = `net.createServer().on('error', (error) => say(error.code)).listen('/tmp/s');`;
  const faults = [{ at: '1s', kill: 'server', for: '1s' }];
  expect(await said(server, '', faults)).toEqual(['server: EADDRINUSE at 0']);
});

slow('a socket whose peer has ended does not keep the process alive', async () => {
  const client = `dial(); process.on('exit', () => say('exit'));`;
  expect(await said(serve(`socket.end('unread')`), client, [])).toEqual(['client: exit at 0']);
});
