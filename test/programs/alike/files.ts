/** Devices, aborts, watchers and errors of node:fs. */
import { once } from 'node:events';
import fs from 'node:fs';
import fsp from 'node:fs/promises';
import { text } from 'node:stream/consumers';
import type { Cases } from './case.ts';
import { asCases, wrong } from './rows.ts';

function abortedSoon(): { signal: AbortSignal } {
  const controller = new AbortController();
  process.nextTick(() => controller.abort());
  return { signal: controller.signal };
}

async function withHandle(work: (handle: fsp.FileHandle) => unknown): Promise<unknown> {
  const handle = await fsp.open('f', 'r+');
  try {
    return await work(handle);
  } finally {
    await handle.close();
  }
}

async function firstChange(watcher: fs.FSWatcher, change: () => void): Promise<unknown> {
  change();
  return once(watcher, 'change').finally(() => watcher.close());
}

export const fileCases: Cases = asCases('fs', {
  '/dev/null': () => [fs.writeFileSync('/dev/null', 'x'), fs.readFileSync('/dev/null', 'utf8')],
  '/dev/urandom': () => fs.readSync(fs.openSync('/dev/urandom', 'r'), Buffer.alloc(4)),
  'type of a device': () => [
    fs.statSync('/dev/null').isCharacterDevice(),
    fs.fstatSync(1).isFile(),
  ],
  'type from the mode': () => Object.assign(fs.statSync('f'), { mode: 0o40000 }).isDirectory(),
  'abort of a read': () => fsp.readFile('f', abortedSoon()),
  'abort of a write': () => fsp.writeFile('f', 'x', abortedSoon()),
  'descriptor for a promise': () => fsp.readFile(wrong(1)),
  'a blob': async () => (await fs.openAsBlob('f')).text(),
  'negative time': () => [fs.utimesSync('f', -1, -1), fs.statSync('f').mtimeMs > 0],
  'long path': () => fs.statSync('a/'.repeat(3000)),
  'missing real path': () => fsp.realpath('no/x'),
  'odd hex': () => withHandle(({ fd }) => fs.writeSync(fd, 'abc', 0, 'hex')),
  'result of a read': () => withHandle((handle) => handle.read(Buffer.alloc(2), 0, 2, 1)),
  'web stream': () => withHandle((handle) => text(wrong(handle.readableWebStream()))),
  'rm of a directory': () => fsp.rm('d'),
  'cp of a file to a directory': () => fsp.cp('f', 'd'),
  'cp into itself by a link'() {
    fs.symlinkSync('d', 'link');
    return fsp.cp('d', 'link/x', { recursive: true });
  },
  'cpSync with an async filter': () => fs.cpSync('f', 'g', { filter: wrong(async () => true) }),
  'recursive listing through a link'() {
    fs.symlinkSync('d', 'link');
    return fs.readdirSync('.', { recursive: true }).includes(wrong('link/a'));
  },
  'a busy Dir'() {
    const dir = fs.opendirSync('d');
    dir.read(() => dir.close(() => {}));
    return dir.readSync();
  },
  'watch of attributes': () => firstChange(fs.watch('d'), () => fs.chmodSync('d/a', 0o600)),
  'watch with an encoding': () => firstChange(fs.watch('d', 'hex'), () => fs.mkdirSync('d/b')),
  'watch with wrong options': () => fs.watch('d', wrong(1)),
  'a stream calls a patched function'() {
    const { write } = fs;
    fs.write = wrong((...given: [(error: Error) => void]) => given.at(-1)?.(new RangeError('no')));
    return once(fs.createWriteStream('g').end('x'), 'close').finally(() => (fs.write = write));
  },
});
