/** Where a class yields, how its writes fail, and what it may stub. */
import { expect } from 'vitest';
import { cli } from '../cli/harness.ts';
import { slow } from '../helpers/slow.ts';
import { classProject, moduleWith, type Outcome } from './project.ts';

const { run, search } = classProject();
const DIGEST = "crypto.subtle.digest('SHA-256', new Uint8Array(1))";
const TURN = 'new Promise((done) => setImmediate(done))';
const NO_CRASHES = { bounds: { crashes: 0 } };

function expectExit({ code, text }: Outcome, expected: number, words = ''): void {
  expect(code, text).toBe(expected);
  expect(text).toContain(words);
}

/** n1 names the first node that asks. */
function arbiter(steps: string): string {
  return moduleWith(
    `let first = null;
    host.call('n1', { type: 'Ask' }).then((name) => decisions.push(name), () => {});`,
    `async receive(from) { if (first === null) { ${steps} } return first; }`,
    "import { promisify } from 'node:util'; import { gzip } from 'node:zlib';",
  );
}

slow.each([
  ['crypto.subtle.digest', DIGEST],
  ['disk.readAsync', 'host.disk.readAsync()'],
  ['setImmediate', TURN],
  ['step of zlib', "promisify(gzip)('text')"],
])('a race across a %s is found, and its trace and scenario repeat it', async (name, work) => {
  expectExit(await search(arbiter(`first = from; await ${work};`), NO_CRASHES), 0);
  const found = await search(arbiter(`await ${work}; first = from;`), NO_CRASHES, ['-n200']);
  expectExit(found, 1, `n1's ${name} ends`);
  expect((await cli(['replay', found.trace, '--allow-outside'])).out).toContain('the same run');
  const saved = found.trace.replace(/msgpack$/, 'yaml');
  expect((await cli(['run', saved, '--no-trace', '--no-html'])).out).toContain('✗ consensus/');
});

slow('digests end in any order, and reads in the order of their calls', async () => {
  const twice = (work: string): string =>
    moduleWith(`setTimeout(() => [1, 2].map((n) => ${work}.then(() => decisions.push(n))));`);
  expectExit(await search(twice(DIGEST)), 1, 'consensus/agreement');
  expectExit(await search(twice('host.disk.readAsync()')), 0);
});

slow('immediates keep their order, and no later timer overtakes them', async () => {
  const body = `let isReady = false;
    setImmediate(() => (isReady = true));
    host.send(host.peers[0], { type: 'Go' });`;
  const receive = `receive() {
    assert.ok(isReady);
    const order = [];
    setTimeout(() => { assert.equal(order.join(), '1,2'); decisions[0] = 1; });
    for (const n of [1, 2]) setImmediate(() => order.push(n));
  }`;
  expectExit(await search(moduleWith(body, receive)), 0);
});

slow('a long loop of immediates takes few events and little time', async () => {
  const body = `setTimeout(async () => {
    for (let i = 0; i < 2000; i++) await ${TURN};
    decisions.push(1);
  });`;
  expectExit(await run(moduleWith(body), { strict: true, duration: '100ms', max_events: 200 }), 0);
});

slow('the start and `observe` may await work, and a schedule may leave it out', async () => {
  const body = `for (let i = 0; i < 300; i++) await ${DIGEST};
    const hashed = ${DIGEST}.then(() => decisions.push(1));`;
  const observe = `async observe() { await hashed; await ${DIGEST}; return { decisions }; }`;
  expectExit(await run(moduleWith(body, observe), { strict: true }), 0);
  const schedule = ['deliver n1<-n2 Ask', 'deliver n2<-n1 AskReply'];
  expectExit(await run(arbiter(`first = from; await ${DIGEST};`), { schedule }), 0);
});

/** Each node counts on its disk, and asserts that it reads what it has written. */
function counter(write: string): string {
  return moduleWith(`setInterval(async () => {
    const next = host.disk.read() + 1;
    ${write};
    assert.ok(host.disk.read() >= next, 'the write is lost');
    decisions[0] = 'counted';
  }, 100);`);
}

slow.each(['await host.disk.write(next)', 'host.disk.writeSync(next)'])(
  '`%s` fails only under a disk fault, and a node may stop for that',
  async (write) => {
    const swallowing = counter(`try { ${write} } catch {}`);
    expectExit(await search(swallowing, { faults: ['disk'] }), 1, 'the write is lost');
    expectExit(await search(swallowing, {}, ['-n8', '--strategy', 'swarm']), 0);
    expectExit(await search(counter(write), { faults: ['disk'] }), 0);
  },
);

slow.each([
  ["throw new Error('cannot store the vote')", 0],
  ["setTimeout(() => { throw new Error('no disk', { cause: error }); })", 0],
  ['setTimeout(() => { throw new AggregateError([error]); })', 0],
  ["setTimeout(() => { throw new Error('no disk: ' + error.message); })", 0],
  ['process.exit(1)', 0],
  ["setTimeout(() => { throw new Error('a gap'); })", 3],
  ['setTimeout(() => process.exit(1))', 3],
])('after a failed write, `%s` ends a strict run with %i', async (reaction, code) => {
  const body = `decisions.push(1);
    setTimeout(() => host.disk.write(1).catch((error) => { ${reaction}; }), 200);`;
  const faults = [{ at: '100ms', disk: { nodes: ['n1'], problem: 'failing' }, for: '200ms' }];
  expectExit(await run(moduleWith(body), { faults, strict: true }), code);
});

slow('a node that a failed write has ended starts again', async () => {
  const body = `await host.disk.write(host.disk.read() + 1);
    decisions.push(host.disk.read());
    setTimeout(() => host.disk.writeSync(1), 200);`;
  const faults = [{ at: '100ms', disk: { nodes: ['n1'], problem: 'failing' }, for: '600ms' }];
  // Only a second start counts to 2.
  expectExit(await run(moduleWith(body), { faults }), 1, 'consensus/agreement');
});

slow('each node has its own stub, and one that calls the original is refused', async () => {
  const stubbing = (body: string): string =>
    moduleWith(`${body}; decisions.push(1);`, '', "import fs from 'node:fs';");
  const own = `fs.readFileSync = () => host.id;
    Object.defineProperty(fs.promises, 'readFile', { value: async () => host.id });
    setTimeout(async () => {
      assert.equal(fs.readFileSync('name'), host.id);
      assert.equal(await fs.promises.readFile('name'), host.id);
    })`;
  expectExit(await search(stubbing(own)), 0);
  const spy = "const real = fs.statSync; fs.statSync = (path) => real(path); fs.statSync('.')";
  expectExit(await run(stubbing(spy)), 2, 'the code uses fs.statSync');
});
