// Shows a bug on plain Node, without Schism: node repeat.js NAME. It uses the ports 8080 and 8081.
// It exits with 1 if the bug showed, with 0 if it did not, and with 2 if it could not try.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { WebSocket } from 'ws';
import { startProxy } from './proxy.js';

const HOST = '127.0.0.1';
const PROXY_PORT = 8080;
const SERVER_PORT = 8081;
/** Each of these libraries reconnects well within this time. */
const PATIENCE_MS = 20_000;
const POLL_MS = 50;

async function becomesTrue(condition) {
  for (let waited = 0; waited < PATIENCE_MS; waited += POLL_MS) {
    if (await condition()) return true;
    await sleep(POLL_MS);
  }
  return false;
}

async function arrives(element, from, to) {
  await from.add({ element });
  return becomesTrue(async () => (await to.read()).includes(element));
}

/** Two replicas that have synced an edit, and the connection of the second. */
async function pairOf(open, proxy) {
  const first = await open(HOST);
  const second = await open(HOST);
  if (!(await arrives('control', first, second))) throw new Error('the replicas do not sync');
  return { first, second, link: proxy.links.at(-1) };
}

async function reconnectAfter(fault, proxy) {
  const { length } = proxy.links;
  await fault();
  if (!(await becomesTrue(() => proxy.links.length > length))) throw new Error('no reconnect');
}

function crash() {
  const uncaught = once(process, 'uncaughtException').then(([error]) => `uncaught ${error}`);
  return Promise.race([uncaught, sleep(PATIENCE_MS, null)]);
}

/** Each returns what went wrong, or null. */
const bugs = {
  async tinybase(open, proxy) {
    const { first, second, link } = await pairOf(open, proxy);
    await reconnectAfter(() => link.break(), proxy);
    return (await arrives('later', first, second)) ? null : 'the reconnected replica gets no edits';
  },

  async rxdb(open, proxy) {
    const { first, second, link } = await pairOf(open, proxy);
    link.onReply = () => link.break();
    await reconnectAfter(() => second.add({ element: 'unconfirmed' }), proxy);
    return (await arrives('later', second, first))
      ? null
      : 'the reconnected replica sends no edits';
  },

  async automerge(open, proxy) {
    const { link } = await pairOf(open, proxy);
    proxy.onLink = (next) => (next.onReply = () => next.break());
    link.break();
    return crash();
  },

  async hocuspocus(open, proxy) {
    proxy.onLink = (link) => {
      proxy.onLink = () => {};
      // The first reply is the upgrade, and the second the answer to the first message.
      link.onReply = () => (link.onReply = () => link.break());
    };
    await open(HOST);
    return crash();
  },
};

function isListening() {
  return new Promise((resolve) => {
    const socket = connect(SERVER_PORT, HOST, () => resolve(Boolean(socket.end())));
    socket.on('error', () => resolve(false));
  });
}

async function repeat(name) {
  if (!Object.hasOwn(bugs, name)) throw new Error(`name one of: ${Object.keys(bugs).join(', ')}`);
  const env = { ...process.env, PORT: SERVER_PORT };
  const server = fork(new URL(`${name}/server.js`, import.meta.url), { env, stdio: 'ignore' });
  process.on('exit', () => server.kill('SIGKILL'));
  if (!(await becomesTrue(isListening))) throw new Error('the server does not start');
  globalThis.WebSocket = WebSocket;
  const { default: open } = await import(`./${name}/adapter.js`);
  return bugs[name](open, await startProxy(PROXY_PORT, SERVER_PORT));
}

try {
  const harm = await repeat(process.argv[2]);
  console.log(harm === null ? 'the bug did not show' : `the bug showed: ${harm}`);
  process.exit(harm === null ? 0 : 1);
} catch (error) {
  console.error(error.message);
  process.exit(2);
}
