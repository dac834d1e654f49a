/** The results and errors of Node's modules for fixed input. */
import assert from 'node:assert';
import { Buffer } from 'node:buffer';
import crypto from 'node:crypto';
import path from 'node:path';
import querystring from 'node:querystring';
import { StringDecoder } from 'node:string_decoder';
import url from 'node:url';
import util from 'node:util';
import zlib from 'node:zlib';
import { sayResult, type Cases } from './case.ts';

type Callback = (error: Error | null, value?: unknown) => void;
const called = (work: (callback: Callback) => void): Promise<unknown> =>
  new Promise((resolve, reject) => {
    work((error, value) => {
      if (error) reject(error);
      else resolve(value);
    });
  });

/** Declared here, because the WebAssembly types are part of the DOM types, not Node's. */
interface Wasm {
  compile(bytes: Uint8Array): Promise<object>;
  instantiate(bytes: Uint8Array): Promise<{ instance: { exports: Record<string, () => number> } }>;
  validate(bytes: Uint8Array): boolean;
  readonly Module: new () => object;
}

export const modules: Cases = {
  async 'zlib, synchronous and asynchronous'(say) {
    const text = 'abc'.repeat(100);
    const packed = (await called((done) => zlib.gzip(text, done))) as Buffer;
    say(packed.length, String(await called((done) => zlib.gunzip(packed, done))) === text);
    say(zlib.brotliDecompressSync(zlib.brotliCompressSync(text)).toString() === text);
    const raw = (await util.promisify(zlib.deflateRaw)(text)) as Buffer;
    say(raw.toString('hex'));
    await called((done) => zlib.inflate(Buffer.from('nonsense'), done)).catch(
      (error: Error & { code?: string }) => say(error.code, error.message),
    );
    sayResult(say, () => zlib.inflateSync(Buffer.from('x')));
  },
  async 'crypto with fixed input'(say) {
    say(crypto.createHash('sha256').update('a').digest('hex'));
    say(crypto.createHmac('sha1', 'key').update('a').digest('base64'));
    const key = (await called((done) => crypto.pbkdf2('p', 's', 10, 16, 'sha256', done))) as Buffer;
    say(key.toString('hex'));
    say(((await called((done) => crypto.scrypt('p', 's', 16, done))) as Buffer).toString('hex'));
    const cipher = crypto.createCipheriv('aes-128-cbc', key, Buffer.alloc(16));
    say(cipher.update('text', 'utf8', 'hex') + cipher.final('hex'));
    say(crypto.timingSafeEqual(Buffer.from('a'), Buffer.from('a')));
    const digest = await crypto.webcrypto.subtle.digest('SHA-256', Buffer.from('a'));
    say(Buffer.from(digest).toString('hex'));
    say(crypto.randomBytes(8).length, crypto.randomUUID().length, crypto.randomInt(1));
    sayResult(say, () => crypto.createHash('none'));
  },
  'errors of Node have their names and codes'(say) {
    sayResult(say, () => Buffer.alloc(-1));
    sayResult(say, () => new URL('nonsense'));
    sayResult(say, () => path.join(1 as never));
    sayResult(say, () => new util.TextDecoder('none'));
    sayResult(say, () => structuredClone(() => 1));
    sayResult(say, () => queueMicrotask(7 as never));
    sayResult(say, () => JSON.parse('{'));
    sayResult(say, () => assert.deepStrictEqual({ a: [1] }, { a: [2] }));
    sayResult(say, () => assert.deepStrictEqual({ a: [1] }, structuredClone({ a: [1] })));
    sayResult(say, () => process.nextTick(1 as never));
  },
  async 'assertions about promises'(say) {
    await assert.rejects(Promise.reject(new TypeError('no')), TypeError);
    await assert.rejects(() => Promise.reject(new Error('wrong')), /wrong/);
    await assert
      .rejects(Promise.resolve(1))
      .catch((error: Error) => say(error.name, error.message));
    await assert.doesNotReject(Promise.resolve(1));
    await assert
      .doesNotReject(Promise.reject(new Error('no')))
      .catch((error: Error) => say(error.message.split('\n')[0]));
  },
  'structuredClone keeps types and cycles'(say) {
    const one: Record<string, unknown> = {
      map: new Map([[1, new Set(['a'])]]),
      date: new Date(0),
      bytes: new Uint8Array([1, 2]),
      error: new RangeError('far'),
      pattern: /x/gi,
      big: 1n,
      hole: [1, , 3], // oxlint-disable-line no-sparse-arrays -- the hole is the test input
    };
    one['self'] = one;
    const copy = structuredClone(one);
    say(copy['self'] === copy, copy['map'], copy['date'], copy['bytes'], copy['pattern']);
    say(copy['error'] instanceof RangeError, copy['big'], copy['hole']);
    say(copy['map'] instanceof Map, copy['date'] instanceof Date, copy.constructor === Object);
    say(Object.keys(structuredClone(JSON.parse('{"__proto__":{},"toString":1,"a":2}'))));
  },
  'util checks types, formats and inspects'(say) {
    class Point {
      x = 1;
      readonly #hidden = 2;
      get hidden() {
        return this.#hidden;
      }
    }
    say('%s %d %i %j %o %%', 'a', 1.5, 1.5, { a: 1 }, [1]);
    say(new Point(), [undefined, null, -0], new Map([['a', { b: { c: { d: 1 } } }]]));
    say(util.inspect({ a: 'x'.repeat(80), b: [1, 2, 3] }, { compact: false }));
    say(util.types.isDate(new Date()), util.types.isPromise(Promise.resolve()));
    say(util.types.isNativeError(new Error('x')), util.types.isProxy(new Proxy({}, {})));
    say(util.isDeepStrictEqual(new Map([[{ a: 1 }, 1]]), new Map([[{ a: 1 }, 1]])));
    say(Object.prototype.toString.call(process), String(new util.TextEncoder().encode('é')));
    say(
      util.types.isAsyncFunction(async () => {}),
      util.types.isRegExp(/x/),
    );
    say(util.stripVTControlCharacters('\u001B[31mred\u001B[39m'), util.toUSVString('\uD800'));
  },
  'urls, queries and paths'(say) {
    const parsed = new URL('http://user:pass@server:81/a/../b?x=1&x=2#end');
    say(parsed.href, parsed.origin, parsed.searchParams.getAll('x'), parsed.hash);
    say(url.parse('http://a.b/c?d=e', true).query['d'], url.fileURLToPath('file:///a%20b'));
    say(url.format({ protocol: 'http', host: 'a', pathname: '/b' }), querystring.parse('a=1&a=2'));
    say(querystring.stringify({ a: ['ä', '1'] }), path.relative('/a/b', '/a/c'), path.sep);
    say(url.pathToFileURL('/a b').href, url.domainToASCII('español.com'));
  },
  'text and bytes'(say) {
    const decoder = new StringDecoder('utf8');
    say(decoder.write(Buffer.from([0xe2, 0x82])) + decoder.end(Buffer.from([0xac])));
    say(Buffer.from('ä').toString('latin1'), btoa('a'), atob('YQ=='), Buffer.from('aGk', 'base64'));
    say(Buffer.concat([Buffer.from('a'), Buffer.from('b')]).equals(Buffer.from('ab')));
    say(Buffer.alloc(1) instanceof Uint8Array, new Uint8Array(1).buffer instanceof ArrayBuffer);
    say([1, 2].includes(2), 'ab'.at(-1));
  },
  async 'blobs and files'(say) {
    const blob = new Blob(['ab', new Uint8Array([99])], { type: 'Text/Plain' });
    say(blob.size, blob.type, await blob.text(), await blob.slice(1, 2).text());
    say(Buffer.from(await blob.arrayBuffer()).toString(), blob instanceof Blob);
    const chunks: string[] = [];
    for await (const chunk of blob.stream() as unknown as AsyncIterable<Uint8Array>) {
      chunks.push(Buffer.from(chunk).toString());
    }
    say(chunks.join(''), Object.prototype.toString.call(blob));
  },
  async 'wasm is compiled and started'(say) {
    // (module (func (export "seven") (result i32) i32.const 7))
    const code = '0061736d010000000105016000017f030201000709010573 6576656e00000a06010400 41070b';
    const bytes = Buffer.from(code.replaceAll(' ', ''), 'hex');
    const wasm = WebAssembly as unknown as Wasm;
    const { instance } = await wasm.instantiate(bytes);
    say(instance.exports['seven']?.());
    say((await wasm.compile(bytes)) instanceof wasm.Module, wasm.validate(bytes));
    await wasm.compile(Buffer.from('no')).catch((error: Error) => say(error.name));
  },
};
