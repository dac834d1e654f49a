/** How a story shows a connection to NATS. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { StreamDecoder } from '../../sim/programs/wire/index.ts';

const frame = (start: string, body: string) => `${start} ${body.length}\r\n${body}\r\n`;
const up = [
  'CONNECT {"pass":"secret"}\r\nSUB _INBOX.p 2\r\nPING\r\n',
  frame('HPUB a _INBOX.1 28', 'NATS/1.0\r\nNats-Msg-Id: k\r\n\r\nm1'),
  frame('PUB $JS.API.CONSUMER.MSG.NEXT.s.c _INBOX.p', '{"batch":2}'),
  frame('PUB b _INBOX.2', 'm2'),
].join('');
const down = [
  frame('HMSG _INBOX.2 1 16', 'NATS/1.0 503\r\n\r\n'),
  frame('MSG a 2 $JS.ACK.s.c.1.1.1.0.1', 'm0'),
  frame('MSG a 2 $JS.ACK.s.c.1.2.2.0.0', 'm1'),
  frame('MSG _INBOX.1 1', '{"stream":"s","seq":2}'),
].join('');

function lines(sent: string, received: string, cut: number): string[] {
  const decoder = new StreamDecoder();
  decoder.read('INFO {"server_id":"N"}\r\n', false);
  return [sent, received]
    .flatMap((data, i) =>
      [data.slice(0, cut), data.slice(cut)].flatMap((piece) => decoder.read(piece, i === 0)),
    )
    .filter(({ part }) => part !== 'ask')
    .map(({ request, text }) => (request ? `${request.text()}: ${text()}` : text()));
}

test('replies find their requests in any order, wherever the bytes are cut', () => {
  for (let cut = 0; cut < up.length; cut++) {
    expect(lines(up, down, cut)).toEqual([
      'b m2: no responders',
      'CONSUMER.MSG.NEXT.s.c batch=2: a m0',
      'a m1',
      'a Msg-Id=k m1: stream=s seq=2',
    ]);
  }
});

test('damaged bytes give printable lines (seed 1)', () => {
  const property = fc.property(fc.nat(up.length), fc.uint8Array({ maxLength: 4 }), (at, noise) => {
    const hit = (data: string) =>
      data.slice(0, at) + String.fromCharCode(...noise) + data.slice(at + noise.length);
    expect(lines(hit(up), hit(down), at).join()).not.toMatch(/\p{C}/u);
  });
  fc.assert(property, { seed: 1, numRuns: 300 });
});
