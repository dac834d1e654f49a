/** Long-lived connections in tests without the workload. All seeds are 1. */
import { expect, vi } from 'vitest';
import { simulate, type SimulateOptions } from '../../../sim/index.ts';
import { slow } from '../../helpers/slow.ts';
import { useEngine } from './engine.ts';

const { file } = useEngine();

const server = file(`import { createServer } from 'node:http';
  import { createHash } from 'node:crypto';
  createServer((_, response) => response.end()).on('upgrade', ({ headers }, socket) => {
    const key = headers['sec-websocket-key'] + '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
    const accept = createHash('sha1').update(key).digest('base64');
    const lines = ['HTTP/1.1 101 OK', 'Connection: Upgrade', 'Upgrade: websocket'];
    socket.on('error', () => {}).resume();
    socket.write([...lines, 'Sec-WebSocket-Accept: ' + accept, '', ''].join('\\r\\n'));
  }).listen(80);`);
const staying = file(`(function dial() {
    const socket = new WebSocket('ws://server');
    socket.onopen = () => socket.send('hello');
    socket.onclose = () => setTimeout(dial, 100);
  })();
  setInterval(() => {}, 1000);`);
const visiting = file(`const ask = () => fetch('http://server', { method: 'HEAD' }).catch(() => {});
  setInterval(ask, 3000);`);

async function warningsWith(run: string, more: Partial<SimulateOptions> = {}): Promise<object[]> {
  const warn = vi.spyOn(console, 'warn').mockImplementation(() => {});
  const programs = { server: { run: server }, editor: { run } };
  const { warnings = [] } = await simulate({ programs, seed: 1, runs: 12, strict: true, ...more });
  warn.mockRestore();
  return warnings.map(({ data }) => data);
}

slow('a pass with the default faults says that it has broken no connection', async () => {
  const kinds = ['kill', 'break'];
  expect(await warningsWith(staying)).toMatchObject([{ kinds, programs: ['editor'] }]);
  expect(await warningsWith(visiting)).toMatchObject([{ kinds, programs: [] }]);
  expect(await warningsWith(staying, { faults: ['pause'] })).toEqual([]);
});
