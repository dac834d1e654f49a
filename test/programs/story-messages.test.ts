/** How a story words messages: JSON as fields, pieces as one line, long lines, binary data. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { StreamDecoder } from '../../sim/programs/wire/index.ts';
import { payloadText } from '../../sim/programs/wire/payload.ts';
import { statementText } from '../../sim/programs/stand-ins/postgres/server/texts.ts';
import { shortener } from '../../sim/programs/story/shorten.ts';
import type { Line } from '../../sim/programs/story/timeline.ts';
import type { TraceEvent } from '../../sim/trace/format.ts';
import { shownLabel } from '../../sim/trace/text/json-label.ts';
import { line, matching, SAFE, storyTeller } from './story-lines.ts';
import { slow } from '../helpers/slow.ts';

const { folder, story } = storyTeller();

const bytes = (text: string) => Buffer.from(text).toString('latin1');

/** The messages in what a client writes, piece by piece. */
function read(...pieces: string[]): string[] {
  const decoder = new StreamDecoder();
  const all = pieces.flatMap((piece) => decoder.read(piece, true));
  return all.filter(({ part }) => part !== 'rest').map(({ text }) => text());
}

describe('JSON', () => {
  test.each([
    ['{"term":3,"type":"Append","entries":[{"term":3}]}', 'Append term=3 entries=1 [{term=3}]'],
    ['{"from":"a","body":{"kind":"vote","ok":true}}', 'vote from=a ok=true'],
    ['{"id":1,"method":"vote","params":{"term":2}}', 'vote id=1 term=2'],
    ['{"type":"put","id":1,"data":{"id":2}}', 'put id=1 data={id=2}'],
    ['{"RequestVote":{"term":2}}', 'RequestVote term=2'],
    ['["joined",{"who":"Zoë"}]', 'joined who="Zoë"'],
    ['{"type":2,"log":[],"n":"1","no":"null"}', 'type=2 log=[] n="1" no="null"'],
    [
      '{"at":1767225600000000001,"x":0.1234567890123456}',
      'at=1767225600000000001 x=0.1234567890123456',
    ],
    ['{"text":"\\u001b[2J\\u202e"}', 'text="\\u001b[2J\\u{202e}"'],
    ['VOTE {"term":1}', 'VOTE {"term":1}'],
    ['7 {"term":1}', '7 {"term":1}'],
  ])('%s is shown as %s', (json, text) => {
    expect(payloadText(bytes(json))).toBe(text);
  });

  test('messages on a socket are found however they are framed and split (seed 1)', () => {
    const framings = [
      (json: string) => json,
      (json: string) => `${json}\n`,
      (json: string) => `${json.length}:${json},`,
      (json: string) => `\0\0${String.fromCharCode(json.length >> 8, json.length & 255)}${json}`,
    ];
    const messages = fc.array(fc.record({ type: fc.constant('M'), value: fc.jsonValue() }), {
      minLength: 1,
      maxLength: 3,
    });
    fc.assert(
      fc.property(messages, fc.constantFrom(...framings), fc.nat(), (all, frame, at) => {
        const jsons = all.map((one) => bytes(JSON.stringify(one)));
        const data = jsons.map(frame).join('');
        const inLast = data.lastIndexOf(jsons.at(-1) ?? '') + 2 + (at % 10);
        const texts = read(data.slice(0, inLast), data.slice(inLast));
        expect(texts).toEqual(jsons.map((json) => payloadText(json)));
        expect(texts.join()).toMatch(/^M value=\P{C}*$/u);
      }),
      { seed: 1, numRuns: 200 },
    );
  });

  test('explain and the viewer name an event by its message', () => {
    const data = '{"type":"Vote","term":2}';
    const event = (type: string, content: object) =>
      ({
        kind: 'message',
        stem: `b<-a ${type}`,
        words: 'x',
        payload: { type, ...content },
      }) as unknown as TraceEvent;
    expect(shownLabel(event('Datagram', { datagram: { data } }))).toBe('b<-a Vote term=2');
    expect(shownLabel(event('Data', { items: [data, data] }))).toBe(
      'b<-a Vote term=2 | Vote term=2',
    );
    expect(shownLabel(event('Data', { items: ['hello'] }))).toBe('b<-a Data x');
  });
});

describe('a response in pieces', () => {
  const client =
    "await (await fetch('http://server/')).text().catch(() => {}); observe({ bad: true });";
  const server = (head: string, end: string) => `http.createServer((_, response) => {
    ${head}; response.write('{"user":"ada"'); setTimeout(() => ${end}, 40); }).listen(80);`;

  test.each(["response.setHeader('content-length', 14)", ''])('is one line: %s', async (head) => {
    const lines = await story({ server: server(head, "response.end('}')"), client }, SAFE);
    expect(matching(lines, /→|closes/)).toEqual(['client → server GET /: 200 {"user":"ada"}']);
  });

  slow('says when its end never comes', async () => {
    const lines = await story({ server: server('', 'response.destroy()'), client }, SAFE);
    expect(matching(lines, /→|closes/)).toEqual([
      'client → server GET /: server closed the connection ' +
        '(only part of the reply arrived: 200 {"user":"ada")',
      'server closes the connection from client',
    ]);
  });
});

describe('long lines', () => {
  const shortened = (texts: string[], ...named: string[]) => {
    const lines = texts.map(
      (text) => ({ kind: 'message', text, quotes: [text] }) as unknown as Line,
    );
    return lines.map(shortener(lines, new Set(named)));
  };
  const many = (word: string, length: number) => Array.from({ length }, (_, i) => `${word}${i}`);

  test('lose what is alike, and keep what differs or is named', () => {
    const list = (odd: string) =>
      `Sync items=[${many('item', 60).with(30, odd).join(', ')}] term=4`;
    const [first = '', second] = shortened([list('left'), list('right')], 'item12');
    expect(first).toMatch(/….* left, .*….*\] term=4$/);
    expect(first).toContain('item12,');
    expect(first.length).toBeLessThanOrEqual(160);
    expect(second).toContain('right');
  });

  test('keep a WHERE clause, its parameters and the result', () => {
    const where = `WHERE ${many('t.condition', 12).join(' = 1 AND ')} = $1 FOR UPDATE`;
    const sql = `SELECT ${many('t.column', 30).join(', ')} FROM t ${where}`;
    const [text = ''] = shortened([`${sql} [7]: 1 row (3)`]);
    expect(text).toContain(`FROM t ${where} [7]: 1 row (3)`);
    expect(text).not.toContain('column15');
    expect(statementText(sql, ['7'])).toContain(`… ${where} [7]`);
  });

  test('keep the part that tells two tokens apart', () => {
    const token = (end: string) => `Login token=${'eyJhbGc1'.repeat(20)}${end}${'x'.repeat(20)}`;
    expect(shortened([token('AAA'), token('BBB')])).toEqual([
      'Login token=eyJhbGc1…c1AAAxxx…',
      'Login token=eyJhbGc1…c1BBBxxx…',
    ]);
  });

  test('have no control characters', () => {
    expect(shortened(['x\u001b[2J\r\u202ey'])).toEqual(['x [2J  y']);
  });
});

describe('binary messages', () => {
  let modules = 0;
  const told = async (describer?: string) => {
    const name = `describe${++modules}.mjs`;
    writeFileSync(join(folder, name), `export const describe = ${describer};`);
    const a = `dgram.createSocket('udp4').send(Buffer.from([1, 7]), 7000, 'b');
      await sleep(50); net.connect(80, 'b').write(Buffer.from([2, 0, 0, 0, 9]));
      await sleep(50); observe({ bad: true });`;
    const b = "dgram.createSocket('udp4').bind(7000); net.createServer().listen(80);";
    const lines = await story({ a, b }, SAFE, [], describer ? { describe: `./${name}` } : {});
    return matching(lines, /→|describe/);
  };
  const asBytes = ['a → b 2 bytes <0107>', 'a → b 5 bytes <02000000 09>'];

  slow('are shown as bytes, or as the user describes them', async () => {
    expect(await told()).toEqual(asBytes);
    const describer = '(bytes, { to, port }) => `Vote\\n${bytes.at(-1)}\\u0007 ${to}:${port}`';
    expect(await told(describer)).toEqual(['a → b Vote 7 b:7000', 'a → b Vote 9 b:80']);
  });

  test.each([
    ['(bytes) => bytes.readUInt32BE(4)', /^describe threw "RangeError.*from a to b/],
    ['() => {}', /^describe returned no text/],
    ['async () => { throw 1; }', /^describe returned a promise/],
  ])('a function such as %s is named once', async (describer, problem) => {
    expect(await told(describer)).toEqual([...asBytes, line(problem)]);
  });

  test('a module without the function is refused', async () => {
    await expect(told('1')).rejects.toThrow('exports no function describe');
  });
});
