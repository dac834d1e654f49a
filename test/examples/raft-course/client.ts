// Given: a client that sends one command at a time to every server, until one of them answers.
import { setTimeout as sleep } from 'node:timers/promises';
import { operation } from 'schism/observe';
import { listen, self, send, servers } from './network.ts';
import type { Command } from './types.ts';

const RETRY_MS = 200;
const mostPauseMs = Number(process.env['PAUSE_MS'] ?? 300);

let waiting: { sequence: number; done(counter: number): void } | null = null;

listen((_from, body) => {
  const { sequence, counter } = body as { sequence: number; counter: number };
  if (sequence === waiting?.sequence) waiting.done(counter);
});

function ask(command: Command): Promise<number> {
  const attempt = () => servers.forEach((server) => send(server, command));
  const retry = setInterval(attempt, RETRY_MS);
  attempt();
  return new Promise<number>((done) => {
    waiting = { sequence: command.sequence, done };
  }).finally(() => clearInterval(retry));
}

for (let sequence = 1; ; sequence++) {
  await sleep(Math.random() * mostPauseMs);
  if (Math.random() < 0.5) {
    await operation('add', 'counter', 1, () => ask({ type: 'add', client: self, sequence }));
  } else {
    await operation('read', 'counter', () => ask({ type: 'read', client: self, sequence }));
  }
}
