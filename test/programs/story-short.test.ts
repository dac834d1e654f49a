/** A short run is folded, never selected. Every run has seed 1. */
import { expect, test } from 'vitest';
import { slow } from '../helpers/slow.ts';
import { eventsIn, factsIn, line, matching, NEVER, SAFE, storyTeller } from './story-lines.ts';

const { story, told } = storyTeller();

const UDP = `const socket = dgram.createSocket('udp4').bind(7000);
  const send = (to, body) => socket.send(JSON.stringify(body), 7000, to);
  const on = (handle) => socket.on('message', (data) => handle(JSON.parse(data)));`;
const server = "http.createServer((_, answer) => answer.end('x')).listen(80);";

const failures: Record<string, { given: Parameters<typeof told>; words: RegExp[]; fact: RegExp }> =
  {
    'a late timer': {
      given: [
        { server, a: "await sleep(200); await fetch('http://server/a'); observe({ bad: true });" },
        SAFE,
        [{ at: '100ms', pause: 'a', for: '1s' }],
      ],
      words: [/^a is paused$/, /^a resumes$/, /^a runs a timer that was due at 200 ms$/],
      fact: /^a state: bad = true/,
    },
    'a stale message among more lines than fit': {
      given: [
        {
          a: `${UDP}
            for (let n = 0; n < 25; n++) await sleep(n < 24 ? 20 : 200), send('b', { n });`,
          b: `${UDP} on(({ n }) => { console.log('got', n); observe({ n, bad: n === 24 }); });`,
        },
        SAFE,
        [{ at: '470ms', pause: 'b', for: '150ms' }],
      ],
      words: [/^b is paused$/, /^a → b n=23 \(sent at 480 ms\)$/, /^a → b n=0 \(and \d+ similar/],
      fact: /^b state: n = 24, bad = true/,
    },
    'an uncaught error after a crash': {
      given: [
        { server, a: "await sleep(200); await fetch('http://server/a');" },
        SAFE,
        [{ at: '100ms', kill: 'server', for: '1s' }],
      ],
      words: [/^server is killed$/, /connect: refused$/],
      fact: /^a exits with an uncaught TypeError/,
    },
    'a hang with idle timers': {
      given: [
        {
          server: 'http.createServer(() => {}).listen(80); setInterval(() => {}, 500);',
          a: "observe({ done: false }); await fetch('http://server/never');",
        },
        NEVER,
      ],
      words: [/GET \/never: no reply/],
      fact: /^$/,
    },
  };

for (const [name, { given, words, fact }] of Object.entries(failures)) {
  slow(`each event is in one line, and what matters has its own words: ${name}`, async () => {
    const run = await told(...given);
    const texts = run.moments.map(({ text }) => text);
    expect(run.events).toBeLessThanOrEqual(60);
    expect(eventsIn(run)).toEqual([...Array(run.events).keys()]);
    expect(texts).toEqual(expect.arrayContaining(words.map(line)));
    expect(factsIn(run).join('\n')).toMatch(fact);
    expect(run.moments.filter(({ isRecap }) => isRecap)).toEqual([run.moments.at(-1)]);
    expect(run.ending.details.join()).not.toMatch(/omitted|scores/);
    expect(texts.length).toBeLessThan(40);
  });
}

test('a handshake belongs to the line of its request', async () => {
  const a = "await fetch('http://server/a'); await sleep(500); observe({ bad: true });";
  const { moments } = await told({ server, a }, SAFE);
  const request = moments.find(({ text }) => text.includes('GET /a'));
  expect(request?.events).toEqual(expect.arrayContaining([0, 1, 2, 3]));
});

test('the caches of Python are no file writes', async () => {
  const a = `fs.mkdirSync('/data/__pycache__'); fs.writeFileSync('/data/__pycache__/a.pyc', 'x');
    fs.writeFileSync('/data/b', 'y'); observe({ bad: true });`;
  expect(matching(await story({ a }, SAFE), /writes/)).toEqual([line(/\/data\/b: y/)]);
});

slow('a NOSCRIPT reply is shown only if another command overtakes the script', async () => {
  const client = (between: string) => `
    const socket = net.connect(6379, 'redis');
    const parts = (words) => words.flatMap((word) => ['$' + word.length, word]);
    const send = (...words) =>
      socket.write(['*' + words.length, ...parts(words), ''].join('\\r\\n'));
    send('EVALSHA', '0'.repeat(40), '0'); ${between}
    await new Promise((done) => socket.once('data', done));
    send('EVAL', 'return 1', '0'); await sleep(50); observe({ bad: true });`;
  const rest = { standIns: { redis: { run: 'redis' } } };
  const shown = async (between: string) =>
    matching(await story({ a: client(between) }, SAFE, [], rest), /NOSCRIPT/);
  expect(await shown("send('DEL', 'lock');")).toHaveLength(1);
  expect(await shown('')).toEqual([]);
});
