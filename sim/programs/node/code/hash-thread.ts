/**
 * Calls a password hashing package of the user's project outside the simulation. The hashes are
 * then those of the real package. It runs on a thread, because argon2 has no synchronous form.
 */
import { spawnSync } from 'node:child_process';
import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { serialize } from 'node:v8';
import { MessageChannel, receiveMessageOnPort, Worker } from 'node:worker_threads';
import type { HashCall } from '../inside/running.ts';

/** Random bytes come from the call's `salt`, so the same call always has the same result. */
const THREAD = `
const crypto = require('node:crypto');
const { deserialize, serialize } = require('node:v8');
const { port, done } = require('node:worker_threads').workerData;
let seed = '';
const bytes = (outputLength) =>
  crypto.createHash('shake256', { outputLength }).update((seed += '.')).digest();
crypto.randomBytes = (size, then) => (then ? then(null, bytes(size)) : bytes(size));
globalThis.crypto.getRandomValues = (array) => (array.set(bytes(array.length)), array);
require('node:module').syncBuiltinESMExports();

const describe = (exports) =>
  Object.entries(exports).map(([name, value]) =>
    typeof value === 'function' ? [name] : [name, describeValue(value)]);
const describeValue = (value) =>
  Object(value) === value
    ? Object.fromEntries(Object.getOwnPropertyNames(value).map((key) => [key, value[key]]))
    : value;

port.on('message', async ({ url, fallback, name, args, salt }) => {
  const result = { isAsync: false };
  try {
    const loaded = await import(url).catch((error) =>
      fallback ? import(fallback) : Promise.reject(error));
    const exports = loaded.default ?? loaded;
    seed = salt;
    const value = name === null ? describe(exports) : exports[name](...deserialize(args));
    result.isAsync = value instanceof Promise;
    result.value = await value;
  } catch (error) {
    result.error = { name: error.name, message: error.message, code: error.code };
  }
  port.postMessage(serialize(result));
  Atomics.store(done, 0, 1);
  Atomics.notify(done, 0);
});
`;

const MAX_RESULTS = 50_000;
const results = new Map<string, Uint8Array>();
let thread: ReturnType<typeof startThread> | undefined;

function startThread() {
  const { port1, port2: port } = new MessageChannel();
  const done = new Int32Array(new SharedArrayBuffer(4)).fill(1);
  const workerData = { port, done };
  const worker = new Worker(THREAD, { eval: true, execArgv: [], workerData, transferList: [port] });
  worker.unref();
  return { worker, port: port1, done };
}

/** An add-on that was built for another version of Node can crash the process that loads it. */
function crashesOnLoad(path: string): boolean {
  if (path.includes('bcryptjs')) return false;
  return spawnSync(process.execPath, [path], { stdio: 'ignore', env: {} }).signal !== null;
}

/** The serialized result of a call. Results are reused in later runs, because hashing is slow. */
export function callHasher(path: string, { name, args, key, salt }: HashCall): Uint8Array {
  const id = JSON.stringify([path, key, salt]);
  const known = results.get(id);
  if (known !== undefined) return known;
  if (name === null && crashesOnLoad(path)) return serialize({ error: { message: 'it crashes' } });
  // The time limit of a tick interrupted the last call.
  if (thread?.done[0] === 0) void thread.worker.terminate();
  if (thread?.done[0] !== 1) thread = startThread();
  const { port, done } = thread;
  Atomics.store(done, 0, 0);
  // Package managers may skip the script that builds bcrypt 5. bcryptjs computes the same hashes.
  const fallback = /[\\/]bcrypt[\\/]bcrypt\.js$/.test(path)
    ? pathToFileURL(createRequire(import.meta.url).resolve('bcryptjs')).href
    : null;
  port.postMessage({ url: pathToFileURL(path).href, fallback, name, args, salt });
  Atomics.wait(done, 0, 0);
  const result = receiveMessageOnPort(port)?.message as Uint8Array;
  if (results.size >= MAX_RESULTS) results.clear();
  results.set(id, result);
  return result;
}
