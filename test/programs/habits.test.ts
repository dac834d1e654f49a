/** Common ways in which packages and programs use and modify Node. */
import { expect, test } from 'vitest';
import { runPrograms } from './run-programs.ts';

const modules = ['dns', 'fs', 'http', 'net', 'stream', 'util', 'zlib'];
const head = modules.map((name) => `import ${name} from 'node:${name}';`).join('');

test.each([
  [
    'no code has an effect after a process.exit that is caught',
    `process.on('exit', (code) => console.log(code));
     try { process.exit(0); } catch { console.log('alive'); }`,
    '0',
  ],
  [
    'a handler of uncaught errors may exit',
    `process.on('uncaughtException', () => { console.log('last'); process.exit(0); });
     setTimeout(() => { throw new Error(); });`,
    'last',
  ],
  [
    'a refusal is printed though it is caught',
    `try { (await import('node:child_process')).spawn('true'); } catch {}`,
    /^child_process.spawn cannot run in the simulated Node.js: .* runtime: 'node'/,
  ],
  [
    'a promise from Node itself is refused instead of hanging',
    `try { await new (require('assert').Assert)().doesNotReject(Promise.resolve()); } catch {}`,
    /^Node itself made this promise/,
  ],
  [
    'arguments and .env are those of the program',
    `fs.writeFileSync('.env', 'A=b'); process.loadEnvFile();
     console.log(util.parseArgs().positionals, process.env.A);`,
    '[] b',
  ],
  [
    'a timer is the this of its function, and can be promisified',
    `setInterval(function () { clearInterval(this); });
     console.log(await util.promisify(setTimeout)(5, 'slept'));`,
    'slept',
  ],
  [
    'zlib has its hidden constants, and the web its compression',
    `const packed = new Response('text').body.pipeThrough(new CompressionStream('gzip'));
     const response = new Response(packed.pipeThrough(new DecompressionStream('gzip')));
     console.log(zlib.Z_SYNC_FLUSH, await response.clone().text(), await response.text());`,
    '2 text text',
  ],
  [
    'a request is read beside its clone, and piped into a stream of the web',
    `const body = stream.Readable.toWeb(stream.Readable.from([Buffer.from('text')]));
     const request = new Request('http://one', { method: 'PUT', body, duplex: 'half' });
     const sink = new WritableStream({ write: (chunk) => console.log(String(chunk)) });
     stream.Writable.fromWeb(sink).end((await request.clone().text()) + (await request.text()));`,
    'texttext',
  ],
  [
    'classes of Node are extended in the old way and in the new',
    `function Old(path) { fs.ReadStream.call(this, path); }
     function Agent() { http.Agent.call(this); }
     util.inherits(Old, fs.ReadStream); util.inherits(Agent, http.Agent);
     class Server extends http.Server { own() { return new Agent().defaultPort; } }
     fs.writeFileSync('word', 'text');
     console.log(String(await new Old('word').toArray()), new Server().own());`,
    'text 80',
  ],
  [
    'a node finds the address under which others know it',
    `const { address } = await util.promisify(dns.lookup)('one');
     console.log(address, await new dns.promises.Resolver().reverse(address));`,
    "10.0.0.1 [ 'one' ]",
  ],
  [
    'a socket that has closed connects again',
    `const socket = net.connect(80).on('error', () => {}).on('data', (b) => console.log('' + b));
     await new Promise((done) => socket.once('close', done));
     net.createServer((other) => other.end('again')).listen(80, () => socket.connect(80));`,
    'again',
  ],
  [
    'servers and responses are made of an object of the caller',
    `const [web, plain, response] = [http.Server, net.Server, http.ServerResponse].map((Kind) => {
       const own = Object.create(Kind.prototype);
       Kind.call(own, {});
       return own;
     });
     console.log(web.listen(80).listening, plain.listen(81).listening, response.statusCode);`,
    'true true 200',
  ],
  [
    'a program formats its own stacks from its own frames',
    `const before = new Error().stack.split('\\n')[0];
     Error.prepareStackTrace = (error, frames) => frames.length;
     console.log(before, new Error().stack);`,
    'Error 1',
  ],
  [
    'a diagnostics channel has no subscribers from other incarnations',
    `const { subscribe, channel } = require('diagnostics_channel');
     subscribe('a', (word) => console.log(word));
     setTimeout(() => channel('a').publish('once'));
     setInterval(() => {}, 1000);`,
    'once',
  ],
  [
    'a logger may wrap process.emit and listen for workers, and the environment holds text',
    `require('cluster').on('message', () => {});
     process.env.A = 1;
     process.emit = function (name) { console.log(name, typeof this.on, typeof this.env.A); };`,
    'exit function string',
  ],
  [
    'a server upgrades a connection to TLS',
    `net.createServer((socket) => new (require('tls').TLSSocket)(socket, { isServer: true })
       .on('secure', () => console.log('secure'))).listen(25, () =>
         require('tls').connect({ socket: net.connect(25) }));`,
    'secure',
  ],
  [
    'consumers read a stream of the web',
    `console.log(await require('stream/consumers').text(new Response('text').body));`,
    'text',
  ],
])('%s', async (_name, text, expected) => {
  const { said, violation } = await runPrograms(
    { one: head + text },
    { skip: ['programs/nothing-refused'] },
  );
  expect(violation).toBe(null);
  expect(said.map((line) => line.slice('one: '.length))).toEqual([
    typeof expected === 'string' ? expected : expect.stringMatching(expected),
  ]);
});

test('what a program puts on console, modules and the global object stays its own', async () => {
  const look = `console.log(fs.mark, globalThis.fixed, fetch.name);`;
  const { said } = await runPrograms({
    one: `${head}
      const { log } = console;
      console.log = (...all) => log('mine', ...all);
      fs.mark = 1;
      globalThis.fetch = function wrapped() {};
      Object.defineProperty(globalThis, 'fixed', { value: 2, configurable: false });
      ${look}`,
    two: `${head} setTimeout(() => { ${look} }, 5);`,
  });
  expect(said).toEqual(['one: mine 1 2 wrapped', 'two: undefined undefined fetch']);
});

test.each([
  ['no error for a machine that is up', [], []],
  ['a machine that restarted', [{ at: '1s', crash: 'server', for: '1s' }], ['ECONNRESET 3']],
  ['a machine that stays down', [{ at: '1s', crash: 'server', for: '15s' }], ['ETIMEDOUT 13']],
])('keep-alive on an idle connection reports %s', async (_name, faults, errors) => {
  const server = `${head} net.createServer().listen(80);`;
  const client = `${head}
    net.connect(80, 'server').setKeepAlive(true, 3000)
      .on('error', ({ code }) => console.log(code, Math.round(process.uptime())));`;
  const { said } = await runPrograms({ server, client }, { faults, duration: '20s' });
  expect(said).toEqual(errors.map((error) => `client: ${error}`));
});
