/** Executables on the simulated network: its faults, Node.js programs, stand-ins and checks. */
import { execFileSync, spawnSync } from 'node:child_process';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { search } from '../../../sim/pipeline/find/search.ts';
import { catalogue } from '../../../sim/load/registry/index.ts';
import { openScenario } from '../../../sim/load/run/index.ts';
import { cli } from '../../cli/harness.ts';
import { folder, written } from '../../maelstrom/harness.ts';
import { isSkipped, missingC } from './nodes.ts';

const ECHO = `
import { createSocket } from 'node:dgram';
import { createServer } from 'node:net';
createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(7);
const udp = createSocket('udp4', (bytes, { port, address }) => udp.send(bytes, port, address));
udp.bind(7);`;

const SERVER = `
import http.server, socket
class Handler(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        with socket.create_connection(('cache', 6379)) as redis:
            redis.sendall(b'INCR visits\\r\\n')
            body = redis.recv(99).strip()
        self.send_response(200)
        self.end_headers()
        self.wfile.write(body)
    def log_message(self, *_): pass
http.server.ThreadingHTTPServer(('', 8000), Handler).serve_forever()`;

/** The lines that the programs of a scenario print. */
async function printed(scenario: string) {
  const trace = join(folder, 'network.msgpack');
  const file = written('network.yaml', `machine: mild\n${scenario}`);
  const { code, out, err } = await cli(['run', file, '--seed', '1', '-o', trace, '--no-html']);
  expect([code, out + err]).toEqual([0, expect.any(String)]);
  const { out: events } = await cli(['trace', 'export', '--format', 'jsonl', trace]);
  return [...events.matchAll(/"printed","context":\{"text":"(.*?)"/g)].map(([, line]) => line);
}

const pair = (what: string, host = 'echo') =>
  `programs: { echo: { run: ./echo.mjs }, peer: { run: ./peer, args: [${what}, ${host}] } }\n`;

describe.skipIf(isSkipped('the network of executables', missingC))('an executable', () => {
  beforeAll(() => {
    const source = join(import.meta.dirname, '../../linux/nodes/peer.c');
    execFileSync('gcc', ['-w', '-O1', source, '-o', join(folder, 'peer')]);
    written('echo.mjs', ECHO);
  });

  const cut = '{ at: 1s, partition: [[echo], [peer]] }';
  test.each([
    ['udp', '', ['read 3']],
    ['bulk', '', ['send 4194304', 'write 2097152', 'recv 6291456']],
    ['idle', '{ at: 1s, kill: echo }', ['read 0']],
    ['idle', '{ at: 1s, break: echo }', ['read ECONNRESET at 1 s']],
    ['idle', '{ at: 1s, crash: echo }, { at: 2s, restart: echo }', []],
    ['idle', '{ at: 1ms, kill: echo }', ['connect ECONNREFUSED at 0 s']],
    ['idle', '{ at: 1ms, crash: echo }', ['connect ETIMEDOUT at 127 s']],
    ['keep-alive', '', []],
    ['keep-alive', cut, ['read ETIMEDOUT at 11 s']],
    [
      'keep-alive',
      '{ at: 1s, crash: echo }, { at: 2s, restart: echo }',
      ['read ECONNRESET at 5 s'],
    ],
    ['user-timeout', cut, ['read ETIMEDOUT at 6 s']],
  ])('in the mode %s under [%s] prints %j', async (what, faults, lines) => {
    expect(await printed(`${pair(what)}duration: 130s\nfaults: [${faults}]`)).toEqual(lines);
  });

  test('looks names up, under the faults of DNS', async () => {
    const faults = '{ at: 1s, dns: peer, for: 1s }, { at: 2500ms, new-address: echo }';
    expect(await printed(`${pair('names')}duration: 3500ms\nfaults: [${faults}]`)).toEqual([
      '10.0.0.1 EAI_NONAME',
      'EAI_AGAIN EAI_AGAIN',
      '10.0.0.1 EAI_NONAME',
      '10.1.0.1 EAI_NONAME',
    ]);
  });

  test.each([
    ['no-frames', 'programs/no-uncaught-error'],
    ['frames', undefined],
  ])('gets split writes: the search of %s finds %s', async (what, invariant) => {
    const [file, text] = [join(folder, 'split.yaml'), `${pair(what)}duration: 1s\nfaults: [pause]`];
    const opened = await openScenario(text, file, catalogue);
    if (!opened.ok) throw new Error(opened.problems[0]?.message);
    const runs = invariant === undefined ? 6 : 200;
    const { found, tally } = await search({ subject: opened.open, seed: '1' }, { runs });
    expect(found?.violation.invariant).toBe(invariant);
    if (found === null) expect(tally).toHaveProperty('runs', 6);
  });

  test.skipIf(spawnSync('python3', ['-V']).status !== 0)(
    'is started by a command, passes its health check, and serves Node.js from a stand-in',
    async () => {
      written('server.py', SERVER);
      written('visit.mjs', "console.log(await (await fetch('http://api:8000')).text());");
      const programs = {
        cache: { run: 'redis' },
        api: {
          run: 'python3 server.py',
          after: ['cache'],
          ready: { url: 'http://localhost:8000' },
        },
        visitor: { run: './visit.mjs', after: ['api'], ready: 'exit' },
      };
      expect(await printed(`programs: ${JSON.stringify(programs)}\nduration: 1s`)).toEqual([':2']);
    },
  );

  test.skipIf(spawnSync('python3', ['-V']).status !== 0).each([
    ['Node.js', 'api: { run: python3 server.py }', 'user: { run: ./secure.mjs, after: [api] }'],
    [
      'a stand-in',
      'api: { run: python3 secure.py, after: [files] }',
      'files: { run: s3, options: { tls_port: 443 } }',
    ],
  ])('is not blamed for TLS with %s', async (_, api, other) => {
    written('secure.mjs', "await fetch('https://api:8000');");
    written('server.py', SERVER);
    written(
      'secure.py',
      "import socket, ssl\nssl.SSLContext().wrap_socket(socket.create_connection(('files', 443)))",
    );
    const file = written('tls.yaml', `programs: { ${api}, ${other} }\nduration: 2s`);
    const { code, out, err } = await cli(['run', file, '--seed', '1', '--no-trace', '--no-html']);
    expect([code, out + err]).toEqual([3, expect.stringContaining('TLS between the simulated')]);
  });
});
