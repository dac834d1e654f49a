/** Uses of `fs` whose results must be the same in plain Node and in the simulation. */
import { once } from 'node:events';
import fs from 'node:fs';
import fsp from 'node:fs/promises';
import { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';

/** `d` is a directory with the file `a`, which holds "0123456789". */
type Case = (d: string, a: string) => unknown;

const read = (path: string) => fs.readFileSync(path, 'latin1');
const codeOf = (error: unknown) => (error as { code?: string }).code ?? String(error);
const failure = (work: () => unknown) =>
  new Promise((resolve) => resolve(work())).then(() => 'no error', codeOf);
const failures = async (...works: (() => unknown)[]) => {
  const codes = [];
  for (const work of works) codes.push(await failure(work));
  return codes;
};
/** Calls with arguments that the types forbid. */
const loose = fs as unknown as Record<string, (...given: unknown[]) => unknown>;

export const cases: Readonly<Record<string, Case>> = {
  'positions of reads and writes': async (_d, a) => {
    const file = await fsp.open(a, 'r+');
    await file.writev([Buffer.from('a'), Buffer.from('b')], 4);
    await file.write(Buffer.from('xyz'), { offset: 1, length: 1, position: 12 } as never);
    await file.write('41', 0, 'hex');
    const parts = [Buffer.alloc(2), Buffer.alloc(3)];
    const { bytesRead } = await file.readv(parts, 3);
    const first = await file.read({ length: 2 });
    const rest = await file.readFile('latin1');
    await file.close();
    const late = await failure(() => file.stat());
    return [read(a), bytesRead, parts.join(), first.bytesRead, first.buffer.length, rest, late];
  },
  'the callback forms of read and write': async (_d, a) => {
    const fd = fs.openSync(a, 'r+');
    const call = (name: string, ...given: unknown[]) =>
      new Promise((done) => {
        loose[name]?.(fd, ...given, (error: unknown, count: number, data: { length: number }) =>
          done([error, count, data.length]),
        );
      });
    const results = [await call('read', { length: 3 }), await call('read')];
    results.push(await call('read', Buffer.alloc(4), 1, 2, 1n), await call('write', 'é', 0));
    results.push(await call('writev', [Buffer.from('q')]), await call('readv', [Buffer.alloc(1)]));
    results.push(Object.keys(await promisify(fs.writev)(fd, [Buffer.from('r')])));
    fs.close(fd);
    return [results, read(a)];
  },
  'streams with a range, a descriptor and a handle': async (d, a) => {
    const range = await text(fs.createReadStream(a, { start: 2, end: 4 }));
    const fd = fs.openSync(a, 'r');
    fs.readSync(fd, Buffer.alloc(7));
    const rest = await text(fs.createReadStream('', { fd, autoClose: false }));
    fs.closeSync(fd);
    const file = await fsp.open(`${d}/b`, 'w+');
    const stream = file.createWriteStream({ start: 2, highWaterMark: 2 });
    const mayGoOn = stream.write('abc');
    await once(stream.end(), 'close');
    await pipeline(fs.createReadStream(a), fs.createWriteStream(`${d}/b`, { flags: 'a' }));
    return [range, rest, mayGoOn, file.fd, stream instanceof fs.WriteStream, read(`${d}/b`)];
  },
  'lines, iterables and streams as data': async (d, a) => {
    await fsp.writeFile(a, ['x\n', Buffer.from('y\r\n')]);
    await fsp.appendFile(a, Readable.from(['z']) as never);
    const lines = [];
    for await (const line of (await fsp.open(a)).readLines()) lines.push(line);
    const file = await fsp.open(`${d}/b`, 'w');
    await fsp.writeFile(file, 'by handle');
    await file.close();
    return [lines, read(`${d}/b`)];
  },
  signals: (d, a) => {
    const signal = AbortSignal.abort();
    return failures(
      () => fsp.readFile(a, { signal }),
      () => promisify(fs.readFile)(a, { signal } as never),
      () => fsp.writeFile(`${d}/b`, 'x', { signal }),
      () => text(fs.createReadStream(a, { signal })),
      () => fs.statSync(`${d}/b`),
    );
  },
  attributes: async (d, a) => {
    const file = await fsp.open(a);
    await file.chmod(0o640);
    await file.utimes(new Date(5000), 7.5);
    await file.close();
    fs.linkSync(a, `${d}/b`);
    fs.symlinkSync('a', `${d}/c`);
    fs.lutimesSync(`${d}/c`, 1, '2');
    fs.mkdirSync(`${d}/e`, '700');
    const { mode, atimeMs, mtime, nlink } = fs.statSync(`${d}/c`);
    const big = await fsp.lstat(`${d}/c`, { bigint: true });
    const more = [typeof big.size, `${big.mtimeNs}`, fs.statSync(`${d}/e`).mode];
    const missing = fs.statSync(`${d}/x`, { throwIfNoEntry: false });
    const runs = await failure(() => fs.accessSync(a, fs.constants.X_OK));
    return [mode, atimeMs, mtime.toISOString(), nlink, more, missing, runs];
  },
  'listings and encodings': async (d) => {
    fs.mkdirSync(`${d}/e/f`, { recursive: true });
    fs.symlinkSync('e', `${d}/l`);
    const entries = fs.readdirSync(`${d}/e`, { withFileTypes: true, recursive: true });
    const directory = await fsp.opendir(`${d}/e`);
    const names = [];
    for await (const { name } of directory) names.push(name);
    return [
      fs.readdirSync(d, 'hex'),
      fs.readdirSync(`${d}/e`, { recursive: true, encoding: 'utf8' }),
      entries.map((one) => [one.name, one.isDirectory()]),
      [names, await failure(() => directory.read())],
      Buffer.isBuffer(fs.readlinkSync(`${d}/l`, 'buffer')),
      fs.realpathSync(pathToFileURL(`${d}/l/f`)).slice(d.length),
      fs.mkdtempSync(`${d}/t-`).length - d.length,
      fs.mkdirSync(`${d}/e/g/h`, { recursive: true })?.slice(d.length),
    ];
  },
  'the options of cp': async (d, a) => {
    const [from, to] = [`${d}/from`, `${d}/to`];
    fs.cpSync(a, `${from}/in/x`);
    fs.writeFileSync(`${from}/skipped`, '');
    fs.symlinkSync('in/x', `${from}/link`);
    fs.utimesSync(`${from}/in/x`, 3, 3);
    const filter = (path: string) => Promise.resolve(!path.endsWith('skipped'));
    const options = { recursive: true, preserveTimestamps: true, verbatimSymlinks: true };
    await fsp.cp(from, to, { ...options, filter });
    const copied = [fs.readdirSync(to), fs.readlinkSync(`${to}/link`)];
    await fsp.cp(`${from}/skipped`, `${to}/in/x`, { force: false });
    await fsp.cp(`${from}/link`, `${d}/real`, { dereference: true });
    const codes = await failures(
      () => fsp.cp(a, `${to}/in/x`, { force: false, errorOnExist: true }),
      () => fsp.cp(from, `${d}/other`),
      () => fsp.cp(from, `${from}/in`, { recursive: true }),
      () => fsp.cp(a, to),
      () => fsp.copyFile(a, `${d}/real`, fs.constants.COPYFILE_EXCL),
    );
    return [copied, read(`${to}/in/x`), fs.statSync(`${to}/in/x`).mtimeMs, codes];
  },
  'a deleted file stays open': (_d, a) => {
    const fd = fs.openSync(a, 'r+');
    fs.unlinkSync(a);
    fs.writeSync(fd, 'x', 1);
    fs.fsyncSync(fd);
    const result = [fs.readFileSync(fd, 'utf8'), fs.fstatSync(fd).nlink];
    fs.closeSync(fd);
    return result;
  },
  watchFile: async (_d, a) => {
    const changed = new Promise((done) => {
      fs.watchFile(a, { interval: 5 }, (now) => done(now.size > 10));
    });
    const timer = setInterval(() => fs.appendFileSync(a, 'x'), 10);
    const result = await changed;
    clearInterval(timer);
    fs.unwatchFile(a);
    return result;
  },
  'wrong arguments and paths': (d, a) =>
    failures(
      () => loose['readFile']?.(a),
      () => loose['readFile']?.(7.5, () => {}),
      () => loose['stat']?.({}, () => {}),
      () => loose['writeFileSync']?.(a, 5),
      () => loose['writeFileSync']?.(a, '', { flush: 'yes' }),
      () => loose['readFileSync']?.(a, 'no encoding'),
      () => loose['openSync']?.(a, 'rw'),
      () => loose['openSync']?.(a, 'r', '9'),
      () => loose['mkdirSync']?.(a, { recursive: 1 }),
      () => loose['closeSync']?.(-1),
      () => fs.readFileSync('a\0b'),
      () => fs.readFileSync(`${a}/`),
      () => fs.readFileSync(`${d}/missing/../a`),
      () => fs.readFileSync(new URL('http://host/a')),
      () => fs.writeFileSync(`${d}/${'x'.repeat(256)}`, ''),
      () => fs.openSync(a, fs.constants.O_DIRECTORY),
      () => fs.rmSync(d),
    ),
};

/** Each case by its name, as JSON. */
export async function runCases(root: string): Promise<Record<string, string>> {
  const results: Record<string, string> = {};
  for (const [i, [name, run]] of Object.entries(cases).entries()) {
    const d = `${root}/${i}`;
    fs.mkdirSync(d);
    fs.writeFileSync(`${d}/a`, '0123456789');
    results[name] = JSON.stringify(await run(d, `${d}/a`));
  }
  return results;
}
