/** The service checks read the requests of a Linux program from the bytes of its connections. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Outputs, type Input, type Item } from '../../sim/programs/machine/index.ts';
import { requestsIn } from '../../sim/programs/cluster/checks/service/wire.ts';

type Step = readonly ['in' | 'out', Item] | readonly ['exit'];

/** The last outcome of each request. Each step takes `stepMs`. */
function outcomesOf(steps: readonly Step[], stepMs = 1): string[] {
  const seen = new Map<number, string>();
  let before = new Outputs(() => '');
  const all: Step[] = [['in', { port: 80, from: 1 }], ...steps];
  for (const [i, [kind, item = null]] of all.entries()) {
    const outputs = new Outputs(() => '');
    const part = { key: 'a', up: kind === 'in', items: [item], got: 0 };
    if (kind === 'out') outputs.send('client', part);
    if (kind === 'exit') outputs.ended({ code: 0 });
    const input: Input = kind === 'in' ? { kind: 'part', from: 'client', part } : { kind: 'wake' };
    const requests = requestsIn(before, input, outputs, i * stepMs);
    for (const [id, text] of seen) if (text.endsWith('open')) seen.delete(id);
    for (const { id, text, outcome } of requests) seen.set(id, `${text} ${outcome}`);
    before = outputs;
  }
  return [...seen.values()];
}

const request = (line: string, rest = '\r\n') => ['in', `${line} HTTP/1.1\r\n${rest}`] as const;
const response = (status: number, rest: string) =>
  ['out', `HTTP/1.1 ${status} A\r\n${rest}`] as const;
const GET = request('GET /a');
const HALF = 'Content-Length: 4\r\n\r\nab';
const CHUNKED = 'Content-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n';

test.each<[string, Step[], string[]]>([
  ['no response', [GET], ['GET /a open']],
  ['half a document', [GET, response(200, HALF)], ['GET /a open']],
  ['half a document, and a close', [GET, response(200, HALF), ['out', null]], ['GET /a dropped']],
  ['an exit', [GET, ['exit']], ['GET /a dropped']],
  ['the client leaves', [GET, ['in', null], ['out', null]], []],
  ['half a request', [request('PUT /a', HALF)], []],
  ['a rejection of half a request', [request('PUT /a', HALF), response(413, '\r\n')], []],
  ['HEAD', [request('HEAD /a'), response(200, 'Content-Length: 9\r\n\r\n')], ['HEAD /a 200']],
  ['events', [GET, response(200, 'Content-Type: text/event-stream\r\n\r\n')], ['GET /a 200']],
  [
    'a document that ends with the connection',
    [GET, response(200, 'Content-Type: text/html\r\n\r\na'), ['out', null]],
    ['GET /a 200'],
  ],
  ['an upgrade', [request('GET /a', 'Upgrade: websocket\r\n\r\n')], []],
  ['HTTP/2', [['in', 'PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n']], []],
])('%s', (_name, steps, expected) => {
  expect(outcomesOf(steps)).toEqual(expected);
});

test('a document that still grows after 30 s is a stream', () => {
  const steps: Step[] = [GET, response(200, CHUNKED), ['out', '1\r\na\r\n']];
  expect([outcomesOf(steps, 20_000), outcomesOf(steps, 40_000)]).toEqual([
    ['GET /a open'],
    ['GET /a 200'],
  ]);
});

test('requests in a row have the same outcomes, however their bytes are cut', () => {
  const asked = [
    request('POST /a', 'Content-Length: 19\r\n\r\nGET /x HTTP/1.1\r\n\r\n'),
    request('PUT /b', `${CHUNKED}5;a=b\r\n0\r\n\r\n\r\n0\r\nTrailer: 1\r\n\r\n`),
    request('GET /c'),
    request('GET /d'),
  ];
  const answers = [
    response(100, '\r\n'),
    response(201, `${HALF}cd`),
    response(204, '\r\n'),
    response(503, `${CHUNKED}2\r\n{}\r\n0\r\n\r\n`),
  ];
  const property = fc.property(
    fc.array(fc.integer({ min: 1, max: 60 }), { minLength: 1 }),
    (sizes) => {
      const steps = [asked, answers].flatMap((messages, side) => {
        const pieces: Step[] = [];
        for (let rest = messages.map(([, text]) => text).join(''); rest !== '';) {
          const piece = rest.slice(0, sizes[pieces.length % sizes.length]);
          pieces.push([side === 0 ? 'in' : 'out', piece]);
          rest = rest.slice(piece.length);
        }
        return pieces;
      });
      expect(outcomesOf(steps)).toEqual(['POST /a 201', 'PUT /b 204', 'GET /c 503', 'GET /d open']);
    },
  );
  fc.assert(property, { seed: 1, numRuns: 50 });
});

test('no bytes make it throw', () => {
  const words = [
    '\r\n',
    '\r\n\r\n',
    '0',
    'f',
    '-1',
    'x',
    GET[1],
    CHUNKED,
    'HTTP/1.1 200 A\r\n',
    HALF,
  ];
  const text = fc.array(fc.constantFrom(...words)).map((all) => all.join(''));
  const step = fc.tuple(fc.constantFrom('in' as const, 'out' as const), text);
  const property = fc.property(fc.array(step), (steps) => {
    for (const one of outcomesOf(steps)) expect(one).toMatch(/ (?:200|open)$/);
  });
  fc.assert(property, { seed: 1, numRuns: 200 });
});
