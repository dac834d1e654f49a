/** What is left of an old connection does not disturb a new one. */
import { expect } from 'vitest';
import { slow } from '../../helpers/slow.ts';
import { runPrograms } from '../run-programs.ts';

const programs = {
  server: `require('net').createServer((socket) => socket.on('error', () => {}).pipe(socket))
    .listen(7);`,
  client: `const socket = require('net').connect(7, 'server', () => socket.write('hello'));
    socket.on('data', (data) => console.log(String(data)));
    socket.on('close', () => console.log('closed'));`,
};
const restart = [
  { at: '200ms', kill: 'client' },
  { at: '200ms', restart: 'client' },
];

for (const [name, before] of Object.entries({
  'in flight': [],
  'held by a partition': [{ at: '150ms', isolate: 'client', for: '100ms' }],
})) {
  slow(`a process does not inherit a connection that is ${name}`, async () => {
    const faults = [...before, ...restart, ...restart, ...restart];
    const { said, violation } = await runPrograms(programs, { faults, machine: 'mild' });
    expect(violation).toBeNull();
    expect(said).toEqual(['client: hello', 'client: hello']);
  });
}

slow('a break may hit a connection that its socket has left', async () => {
  const server = `require('net').createServer((socket) => {
    const timer = setInterval(() => socket.write('x'), 2);
    socket.on('error', () => {}).on('close', () => clearInterval(timer)).resume();
  }).listen(7);`;
  const client = `const socket = require('net').connect(7, 'server').resume();
    socket.on('error', () => {}).on('close', () => socket.connect(7, 'server'));
    socket.on('connect', () => console.log('connected'));
    setTimeout(() => socket.destroy(), 100);`;
  const faults = [{ at: '100100us', break: 'client' }];
  const rest = { faults, machine: 'mild', duration: '200ms' };
  const { said } = await runPrograms({ server, client }, rest);
  expect(said).toEqual(['client: connected', 'client: connected']);
});
