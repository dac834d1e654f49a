/** The lines about a node are in that node's own order, or else a line gives its time. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { catalogueOf, replayStory } from '../../sim/report/replay-story.ts';
import { ProgramStory } from '../../sim/programs/story/program-story.ts';
import { readTrace, runScenario } from '../../sim/trace/index.ts';
import { slow } from '../helpers/slow.ts';
import { line, matching, SAFE, storyTeller } from './story-lines.ts';

const { run, story, told } = storyTeller();

const UDP = `const socket = dgram.createSocket('udp4').bind(7000);
  const send = (to, body) => socket.send(JSON.stringify(body), 7000, to);
  const on = (handle) => socket.on('message', (data) => handle(JSON.parse(data)));`;

/** It does random things, and names each `a-7`. It prints its diary at the end. */
const walker = (self: string, peers: string[]): string => `
  const diary = [];
  const note = (id) => (diary.push([id, performance.now()]), id);
  const next = () => note('${self}-' + diary.length);
  const pick = (all) => all[Math.floor(Math.random() * all.length)];
  net.createServer((socket) => socket.on('data', (data) => {
    for (const id of String(data).match(/\\w-\\d+/g)) note(id);
    if (Math.random() < 0.5) pick(actions)();
  })).listen(80);
  const actions = [
    ...${JSON.stringify(peers)}.map((peer) => {
      const socket = net.connect(80, peer);
      return () => socket.write(JSON.stringify({ type: 'to' + peer, n: next() }) + '\\n');
    }),
    () => console.log(next()),
    () => fs.writeFileSync('/data/' + next(), 'x'),
  ];
  await sleep(100);
  for (let i = 0; i < 4; i++) await sleep(Math.random() * 20), pick(actions)(), pick(actions)();
  await sleep(500);
  console.log('diary', btoa(JSON.stringify(diary)));
  await sleep(500);
  observe({ bad: true });`;

type Diary = [id: string, ms: number][];

/** Returns how many of the node's lines give their time of sending. */
function expectOwnOrder(texts: readonly string[], node: string, diary: Diary): number {
  const places: number[] = [];
  let dated = 0;
  for (const [id, ms] of diary) {
    const place = texts.findIndex((text) => new RegExp(`\\b${id}\\b`).test(text));
    const sentAt = /sent at ([\d.]+) ms/.exec(texts[place] ?? '')?.[1];
    if (sentAt !== undefined && id.startsWith(node)) {
      expect(Math.abs(Number(sentAt) - ms), id).toBeLessThanOrEqual(1);
      dated++;
    } else if (place >= 0) places.push(place);
  }
  expect(places, `${node} in\n${texts.join('\n')}`).toEqual(places.toSorted((a, b) => a - b));
  return dated;
}

slow('the story and the log file agree with the diaries of random programs', async () => {
  const programs = {
    a: walker('a', ['b', 'c']),
    b: walker('b', ['a', 'c']),
    c: walker('c', ['a', 'b']),
  };
  const network = { latency_ms: 10, spread: 1 };
  const open = await run(programs, SAFE, [], { network_assumptions: network, machine: 'mild' });
  let dated = 0;
  for (let seed = 1; seed <= 20; seed++) {
    const observer = new ProgramStory();
    runScenario(open.prepare(String(seed)), { observers: [observer] });
    const { moments, appendix } = observer.finish();
    const transcript = appendix?.transcript ?? [];
    const logged = transcript.map(({ text }) => text);
    const shown = moments.map(({ text }) => text);
    const diaries = transcript.filter(({ text }) => text.startsWith('diary '));
    expect(diaries).toHaveLength(3);
    for (const { node, text } of diaries) {
      const diary = JSON.parse(atob(text.slice('diary '.length))) as Diary;
      for (const [id] of diary) expect(logged.join()).toContain(id);
      dated += expectOwnOrder(shown, node, diary) + expectOwnOrder(logged, node, diary);
    }
  }
  expect(dated).toBeGreaterThan(0);
});

// `test/story/shipped.test.ts` has the traces of protocols.
slow.each([
  'd006f2f7/account',
  '9857d01f/counter',
  '8fc1bea4/interest',
  'e6be4aa7/greeting',
  'e6be4aa7/late',
  'e6be4aa7/numbered',
])('each message of the stored trace %s stands in the order of its sender', async (name) => {
  const bytes = readFileSync(`test/released/${name}.msgpack`);
  const events = readTrace(bytes).trace?.events ?? [];
  const full = replayStory(bytes, await catalogueOf(bytes));
  let messages = 0;
  for (const lines of [full?.moments ?? [], full?.appendix?.transcript ?? []]) {
    const times = lines.map(({ at }) => at);
    expect(times).not.toEqual([]);
    expect(times).toEqual(times.toSorted((a, b) => a - b));
    for (const [i, { at, text }] of lines.entries()) {
      const [, from, to = ''] = /^(\S+) → (\S+)/.exec(text) ?? [];
      const receiver = full?.nodeIds.indexOf(to);
      const arrival = events.find((one) => one.at === at && one.actor === receiver);
      if (arrival?.kind !== 'message') continue;
      messages++;
      if (text.includes('sent at')) continue;
      const sentAt = events[arrival.cause ?? -1]?.at ?? 0;
      const since = lines
        .slice(0, i)
        .filter((one) => one.at > sentAt)
        .map((one) => one.text);
      expect(matching(since, new RegExp(`^${from} (?!→)|→ ${from} `)), text).toEqual([]);
    }
  }
  expect(messages > 0, 'lines are recognised as messages').toBe(
    events.some(({ kind }) => kind === 'message'),
  );
});

describe('files', () => {
  test('calls, prints and observations keep their order', async () => {
    const app = `fs.writeFileSync('/data/old', '1'); await sleep(10);
      fs.unlinkSync('/data/old'); console.log('gone'); observe({ bad: true });
      const file = fs.openSync('/data/tmp', 'w'); fs.writeSync(file, 'ab'); fs.writeSync(file, 'c');
      fs.renameSync('/data/tmp', '/data/new');
      fs.writeSync(fs.openSync('/data/new', 'r+'), 'x', 1);`;
    expect((await story({ app }, SAFE)).slice(2, 8)).toEqual([
      'app deletes /data/old',
      'app logs: gone',
      'app state: bad = true',
      'app writes /data/tmp: abc (not synced)',
      'app renames /data/tmp to /data/new',
      'app writes /data/new at byte 1: x (not synced)',
    ]);
  });

  test('a large disk keeps its lines', async () => {
    const app = `for (let i = 0; i < 101; i++) fs.writeFileSync('/data/' + i, Buffer.alloc(1000));
      await sleep(10); fs.unlinkSync('/data/7'); observe({ bad: true });`;
    const lines = await story({ app }, SAFE);
    expect(lines).toContain('app deletes /data/7');
    expect(lines.length).toBeLessThan(10);
  });

  test('a sync in the background is told when it ends', async () => {
    const app = `const file = fs.openSync('/data/a', 'w'); fs.writeSync(file, '1');
      fs.fsync(file, () => observe({ bad: true })); console.log('saved');`;
    expect((await story({ app }, SAFE)).slice(1, 4)).toEqual([
      'app writes /data/a: 1 (not synced)',
      'app logs: saved',
      'app syncs /data/a',
    ]);
  });

  slow('a race is shown among many updates of its file', async () => {
    const app = `fs.writeFileSync('/data/n', '0'); await sleep(1);
      async function add() {
        const n = Number(fs.readFileSync('/data/n'));
        await sleep(5);
        fs.writeFileSync('/data/n', String(n + 1));
      }
      for (let i = 0; i < 80; i++)
        await Promise.all(i === 40 ? [add(), sleep(2).then(add)] : [add()]);
      observe({ bad: true });`;
    expect(matching(await story({ app }, SAFE), /n: 4[01]\b/)).toEqual([
      'app reads /data/n: 40',
      'app reads /data/n: 40',
      'app writes /data/n: 41 (not synced)',
      'app writes /data/n: 41 (not synced)',
    ]);
  });
});

describe('a request and its reply', () => {
  const client = "await fetch('http://server/'); observe({ bad: true });";

  slow.each([
    ['write(); answer.end();', ''],
    ['answer.end(); write();', ' (after its reply)'],
  ])('hide no order at the server: %s', async (handler, note) => {
    const server = `const write = () => fs.writeFileSync('/data/a', '1');
      http.createServer((_, answer) => { ${handler} }).listen(80);`;
    expect(await story({ server, client }, SAFE)).toContain(
      `server writes /data/a: 1 (not synced)${note}`,
    );
  });

  slow.each([
    ['save(); answer.end();', ''],
    ['answer.end(); save();', ' (after its reply)'],
  ])('hide no order if a sync holds the reply back: %s', async (handler, note) => {
    const server = `const save = () => fs.writeFileSync('/data/a', '1', { flush: true });
      http.createServer((_, answer) => { ${handler} }).listen(80);`;
    expect(await story({ server, client }, SAFE)).toContain(`server writes /data/a: 1${note}`);
  });

  slow('name the client that has its reply while another waits', async () => {
    const server = `http.createServer(async ({ url }, answer) => {
      if (url === '/') await sleep(50), fs.writeFileSync('/data/a', '1');
      answer.end();
    }).listen(80);`;
    const other = "await sleep(20); await fetch('http://server/quick');";
    expect(await story({ server, client, other }, SAFE)).toContain(
      'server writes /data/a: 1 (not synced) (after its reply to other)',
    );
  });

  slow('are not the opening of a connection', async () => {
    const server = `net.createServer((socket) => {
      socket.resume();
      setTimeout(() => fs.appendFileSync('/data/a', '1'), 1);
    }).listen(80);`;
    const visitor = `for (const _ of [1, 2]) net.connect(80, 'server').end(), await sleep(100);
      observe({ bad: true });`;
    const lines = await story({ server, visitor }, SAFE);
    expect(lines).toContain('visitor reconnects to server');
    expect(lines).toContain('server appends to /data/a: 1 (not synced)');
  });

  slow('hide no order at the client', async () => {
    const server = `${UDP} http.createServer((_, answer) => {
      send('client', { type: 'Invalidate' }); setTimeout(() => answer.end('old'), 30);
    }).listen(80);`;
    expect(matching(await story({ server, client: UDP + client }, SAFE), /→/)).toEqual([
      line(/^client → server GET \/: 200 old \(reply at \d+ ms\)$/),
      'server → client Invalidate',
    ]);
  });

  test('a connection that a fault resets was not refused', async () => {
    const programs = {
      server: 'net.createServer().listen(80);',
      client: "await sleep(99); net.connect(80, 'server').on('error', () => observe({ bad: 1 }));",
    };
    const lines = await story(programs, SAFE, [{ at: '100ms', break: 'client' }]);
    expect(lines).toContain('client → server connect: connection reset');
  });
});

test('a step of a Raft server is one line, and only the log file has its file', async () => {
  const raft = `${UDP}
    observe({ role: 'follower', term: 0, commitIndex: 0, log: [], timeout: 300 });
    on(({ term }) => {
      fs.writeFileSync('/data/state', 'everything', { flush: true });
      observe({ term, log: [{ term }] });
    });`;
  const peer = `${UDP} send('raft', { type: 'Append', term: 2 });
    await sleep(100); observe({ bad: true });`;
  const { moments, appendix } = await told({ raft, peer }, SAFE);
  expect(moments.slice(1, 3).map(({ text }) => text)).toEqual([
    'peer → raft Append term=2: raft appends entry 1 (term 2) and saves',
    'peer state: bad = true',
  ]);
  expect(appendix?.transcript.map(({ text }) => text)).toContain(
    'raft writes /data/state: everything',
  );
});
