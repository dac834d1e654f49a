/** Linux executables. They need a compiler, so test/outside/reasons.outside.ts runs them. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { command } from '../../pipeline/table/results.ts';
import { DIFFERS } from '../../pipeline/confirm/table.ts';
import { APP, run, write, type Examples } from '../example.ts';

/** Schism cannot list the routes of an executable. */
const SERVER = String.raw`
#include <netinet/in.h>
#include <stdio.h>
#include <unistd.h>

int main(void) {
  struct sockaddr_in address = { .sin_family = AF_INET, .sin_port = htons(8080) };
  int listener = socket(AF_INET, SOCK_STREAM, 0);
  bind(listener, (struct sockaddr *)&address, sizeof address);
  listen(listener, 16);
  for (;;) {
    char request[4096];
    int client = accept(listener, NULL, NULL);
    if (read(client, request, sizeof request) > 0)
      dprintf(client, "HTTP/1.1 200 OK\r\ncontent-length: 0\r\nconnection: close\r\n\r\n");
    close(client);
  }
}`;

function compile(name: string, ...flags: string[]): string {
  const source = join(import.meta.dirname, '../../linux/nodes', name);
  execFileSync('gcc', ['-w', ...flags, '-o', 'app', source]);
  return join(process.cwd(), 'app');
}

export const ofExecutables: Examples = {
  'calls-refused': () =>
    run({ programs: { app: { run: compile('refused.c'), args: ['runs'] } } })(),
  unconfirmed: run(
    { ...APP, expect: { 'programs/no-uncaught-error': 'violates' } },
    { 'app.cjs': `setInterval(() => { ${DIFFERS} }, 100);` },
  ),
  'only-health-check': () => {
    write({
      'server.c': SERVER,
      'compose.yaml': 'services: { app: { image: shop, ports: [8080] } }',
    });
    execFileSync('gcc', ['-w', '-o', 'server', 'server.c']);
    return command('try --executable app=./server --seed 1 --runs 2'.split(' '), 'verdictDetails');
  },
  'no-traps': () => {
    const stripped = compile('threads.c', '-pthread', '-s');
    const flags = '-w unique-ids --node-count 1 --time-limit 1 --test-count 3 --seed 1 right'.split(
      ' ',
    );
    return command(['maelstrom', 'test', '--bin', stripped, ...flags]);
  },
};
