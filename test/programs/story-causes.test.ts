/** The story of a failure shows its cause. */
import { describe, expect, test } from 'vitest';
import { ProgramStory } from '../../sim/programs/story/program-story.ts';
import { runScenario } from '../../sim/trace/run-scenario.ts';
import { line, matching, NEVER, SAFE, storyTeller } from './story-lines.ts';
import { slow } from '../helpers/slow.ts';

const { run, story } = storyTeller();

const server = `
  let value = '0';
  http.createServer(async (request, response) => {
    if (request.url === '/never') return;
    if (request.url === '/busy') response.statusCode = 503;
    if (request.method === 'PUT') for await (const chunk of request) value = String(chunk);
    response.end(value);
  }).listen(80);`;

describe('selection', () => {
  slow('a hang keeps a one-off line and folds the polling after it', async () => {
    const client = `
      await fetch('http://server/busy');
      for (let i = 0; ; i++) await sleep(100), await fetch('http://server/poll?n=' + i);`;
    const lines = await story({ server, client }, NEVER);
    expect(lines).toContain('client → server GET /busy: 503 0');
    expect(matching(lines, /poll/)).toEqual([line(/n=0: 200 0 \(and \d\d similar, until/)]);
  });

  slow('a hang shows the last progress, the attempt after it, and the await', async () => {
    const client = `
      setInterval(() => observe({ now: Date.now() }), 100);
      for (let i = 0; i < 20; i++) await fetch('http://server/job/' + i);
      await fetch('http://server/never');`;
    const lines = await story({ server, client }, NEVER);
    expect(matching(lines, /→|waiting/)).toEqual([
      line(/job\/0: 200 0 \(and 18 similar/),
      'client → server GET /job/19: 200 0',
      line(/GET \/never: no reply in \d+ ms \(server received it and did not reply\)$/),
      line(/^client has been waiting at client\.mjs:4 since \d+ ms$/),
    ]);
    expect(lines.length).toBeLessThan(12);
  });

  slow('a loop is folded although its lists grow and its long values are cut', async () => {
    const client = `
      const socket = net.connect(80, 'server');
      for (const ids = [0]; ; ids.push(ids.length * 7)) {
        await sleep(50);
        socket.write(JSON.stringify({ last: ids.at(-1), note: 'a b '.repeat(30) }));
        observe({ ids: ids.slice(-8) });
      }`;
    const server = 'net.createServer((socket) => socket.resume()).listen(80);';
    const lines = await story({ server, client }, NEVER);
    expect(matching(lines, /→/)).toEqual([line(/last=0 .*\(and 19\d similar/)]);
    expect(matching(lines, /state/)).toHaveLength(2);
  });

  slow('a round of a loop is shown when the violation names its value', async () => {
    const client = `
      for (let i = 0; i < 50; i++) await fetch('http://server/job-' + i);
      observe({ bad: true });`;
    const rules = `export const always = {
      ok: ({ client }) => !client[0]?.bad || 'job-17 is lost' };`;
    const lines = await story({ server, client }, rules);
    expect(matching(lines, /GET \/job-1\d/)).toEqual([line(/job-17/)]);
  });

  slow('the last reads and writes are not folded into earlier ones', async () => {
    const client = `
      for (let i = 0; i < 30; i++) {
        await fetch('http://server/', { method: 'PUT', body: String(i) });
        await fetch('http://server/');
      }
      observe({ bad: true });`;
    const lines = await story({ server, client }, SAFE);
    expect(matching(lines, /GET \/: 200 2[5-9]$/)).toHaveLength(5);
    expect(matching(lines, /GET \/: 200 1\d/)).toEqual([]);
  });

  slow('a program that does the same all the time gets one line', async () => {
    const client = `
      for (let i = 0; i < 30; i++) await fetch('http://server/' + i);
      observe({ bad: true });`;
    const other = "setInterval(() => console.log('tick'), 20);";
    const lines = await story({ server, client, other }, SAFE);
    expect(matching(lines, /tick|omitted/)).toEqual([line(/^other logs: tick \(\d+ times/)]);
  });

  slow('requests of two clients appear in the order in which the server saw them', async () => {
    const increment = (delay: number, last: string) => `
      await sleep(${delay});
      const body = String(Number(await (await fetch('http://server/n')).text()) + 1);
      await sleep(50);
      await fetch('http://server/n', { method: 'PUT', body }); ${last}`;
    const programs = { server, a: increment(1, ''), b: increment(20, 'observe({ bad: true })') };
    expect(matching(await story(programs, SAFE), /→/)).toEqual([
      'a → server GET /n: 200 0',
      'b → server GET /n: 200 0',
      'a → server PUT /n 1: 200 1',
      'b → server PUT /n 1: 200 1',
    ]);
  });
});

describe('connections', () => {
  slow('a client gives up, and the server handles the request later', async () => {
    const client = `
      await fetch('http://server/a');
      await sleep(200);
      await fetch('http://server/b', { signal: AbortSignal.timeout(500) }).catch(() => {});
      await sleep(1000);
      observe({ bad: true });`;
    const faults = [{ at: '100ms', pause: 'server', for: '1s' }];
    expect((await story({ server, client }, SAFE, faults)).slice(2, 6)).toEqual([
      'server is paused',
      'client → server GET /b: the client gave up after 500 ms',
      'server resumes',
      line(/^server receives GET \/b from client, sent at \d+ ms, and replies 200 0$/),
    ]);
  });

  slow('an idle timeout, a reset and a lost message say who did what', async () => {
    const programs = {
      server: `net.createServer((socket) => {
        socket.on('error', () => {}).setTimeout(300, () => socket.destroy());
        socket.on('data', (data) => String(data) === 'rude' && socket.resetAndDestroy());
      }).listen(80);`,
      client: `
        const open = () => net.connect(80, 'server').on('error', () => {}).resume();
        open().write('idle');
        await sleep(500);
        const socket = open();
        socket.write('rude', () => setTimeout(() => socket.write('late'), 8));
        await sleep(500);
        observe({ bad: true });`,
    };
    expect((await story(programs, SAFE)).slice(1, 7)).toEqual([
      'client → server idle',
      'server closes the connection from client after 300 ms without traffic',
      'client reconnects to server',
      'client → server rude',
      'server resets the connection from client',
      'client → server late (not received)',
    ]);
  });

  test('a half-open connection is named with the line that opened it', async () => {
    const programs = {
      server: 'net.createServer().listen(80);',
      client: "\nnet.connect(80, 'server').resume();",
    };
    const lines = await story(programs, NEVER, [{ at: '100ms', crash: 'server', for: '10ms' }]);
    expect(lines.at(-1)).toMatch(/^client holds a half-open .* at 100 ms.* at client\.mjs:2\)$/);
  });
});

describe('source places', () => {
  test('an uncaught error has the line that threw it', async () => {
    const lines = await story({ app: "\n\nsetTimeout(() => JSON.parse('{'), 5);" }, SAFE);
    expect(lines[1]).toMatch(/^app exits with an uncaught SyntaxError.*\(at app\.mjs:3\)$/);
  });

  test('an error without a frame of the program has the await that received it', async () => {
    const app = `
      const refuse = net.connect(1, 'localhost');
      await new Promise((_, fail) => refuse.on('error', fail));`;
    expect((await story({ app }, SAFE)).at(-1)).toBe(
      'app got the error from the await at app.mjs:3',
    );
  });

  test('a deadlock is named, and the caller of a loop that still runs is not', async () => {
    const app = `
      async function tick() { for (;;) await sleep(100); }
      async function run() { await tick(); }
      async function lock() { await new Promise(() => {}); }
      run(); lock();`;
    expect(matching(await story({ app }, NEVER), /waiting/)).toEqual([
      'app has been waiting at app.mjs:4 since 0 ms',
    ]);
  });

  slow('building a story changes neither its run nor the next', async () => {
    const client = `
      fs.writeFileSync('/data/a', 'x');
      await fetch('http://server/never');`;
    const open = await run({ server, client }, NEVER, [{ at: '1s', crash: 'client', for: '1s' }]);
    const observer = new ProgramStory();
    const { hash } = runScenario(open.prepare('1'), { observers: [observer] });
    expect(observer.finish().ending.details).toEqual([
      line(/waiting at client\d+\.mjs:3/),
      line(/no reply to GET \/never .* at client\d+\.mjs:3/),
    ]);
    const fresh = await run({ server, client }, NEVER, [{ at: '1s', crash: 'client', for: '1s' }]);
    expect(runScenario(open.prepare('1')).hash).toBe(hash);
    expect(runScenario(fresh.prepare('1')).hash).toBe(hash);
  });
});

describe('values', () => {
  test('file writes, syncs and what a crash loses are shown', async () => {
    const app = `
      if (fs.existsSync('/data/log')) observe({ bad: true });
      else {
        fs.writeFileSync('/data/log', 'a;', { flush: true });
        fs.fsyncSync(fs.openSync('/data', 'r'));
        setTimeout(() => fs.appendFileSync('/data/log', 'b;'), 100);
        await sleep(5000);
      }`;
    const lines = await story({ app }, SAFE, [{ at: '200ms', crash: 'app', for: '10ms' }]);
    expect(lines.slice(1, 6)).toEqual([
      'app writes /data/log: a;',
      'app syncs /data',
      'app appends to /data/log: b; (not synced)',
      'app crashes and restarts 10 ms later',
      'app has lost or damaged data in /data/log (2 of 4 bytes are on disk): a;',
    ]);
  });

  test('a long state shows only its new part, and the other fields at the end', async () => {
    const app = `
      const jobs = Array.from({ length: 40 }, (_, i) => i);
      observe({ jobs, owner: 'a' });
      await sleep(10);
      observe({ jobs: [...jobs, 7], bad: true });`;
    expect(await story({ app }, SAFE)).toContain(
      'app state: jobs = […, 7], bad = true (unchanged: owner = "a")',
    );
  });
});
