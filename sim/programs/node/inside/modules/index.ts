/** The built-in modules that programs get: Node's own, except where they reach the real world. */
import assert from 'node:assert';
import strictAssert from 'node:assert/strict';
import buffer from 'node:buffer';
import constants from 'node:constants';
import channels from 'node:diagnostics_channel';
import events from 'node:events';
import { isBuiltin } from 'node:module';
import path from 'node:path';
import querystring from 'node:querystring';
import stream from 'node:stream';
import stringDecoder from 'node:string_decoder';
import tty from 'node:tty';
import url from 'node:url';
import util from 'node:util';
import zlib from 'node:zlib';
import * as runtimeModule from '../../runtime.ts';
import { shapedLike } from '../../patches/swap.ts';
import { asyncHooksModule } from '../async-context.ts';
import { simulatedConsole } from '../console.ts';
import { keepConstructors } from '../constructors.ts';
import { fsModule, fsPromises } from '../fs/index.ts';
import { nameBuiltins } from '../loader.ts';
import { rememberOriginals } from '../loader-hooks.ts';
import { overlay } from '../overlay.ts';
import { net } from '../net/index.ts';
import { nameModules, simulatedProcess } from '../process.ts';
import { assertions, consumers, streamPromises, timerPromises } from '../promises/index.ts';
import { refusing } from '../refusal.ts';
import * as timers from '../timers.ts';
import { cryptoModule } from '../crypto/index.ts';
import { http2Module } from '../http2/index.ts';
import { dgramModule } from './dgram.ts';
import { dnsModule, dnsPromises } from './dns.ts';
import { httpModule, httpsModule } from './http.ts';
import { moduleModule, vmModule } from './loaders.ts';
import { withReplaced } from './members.ts';
import { readlineModule, readlinePromises } from './readline.ts';
import { refusedModule } from './refused.ts';
import { osModule, perfHooksModule, v8Module } from './system.ts';
import { tls } from '../tls/index.ts';
import { SimulatedBlob, SimulatedFile } from '../web/blob.ts';
import { webStreams } from './web.ts';

const real = { constants, events, path, querystring, stream, url, util };
const ARCHIVES = 'ZIP archives use the real clock and the real files';
const refusedClass = (name: string, statics: string): object =>
  Object.assign(
    refusing('zlib', name, ARCHIVES)[name] as object,
    refusing(`zlib.${name}`, statics, ARCHIVES),
  );
const zlibModule = withReplaced(zlib, {
  // Without options, Node uses a handle without a stream, which platform/gzip.ts does not notice.
  gzipSync: (data: zlib.InputType, options: zlib.ZlibOptions = {}) => zlib.gzipSync(data, options),
  ZipEntry: refusedClass('ZipEntry', 'create createStream createSymlink createSync read'),
  ZipFile: refusedClass('ZipFile', 'open openSync'),
  ...refusing('zlib', 'ZipBuffer createZipArchive createZipArchiveSync zipFiles', ARCHIVES),
  ...refusing('zlib', 'getMaxZipContentSize setMaxZipContentSize', ARCHIVES),
});

function withAssertions(original: object): object {
  const call = original as (...given: unknown[]) => void;
  return Object.assign(shapedLike(call, call), assertions);
}
const strict = withAssertions(strictAssert);
Object.assign(strict, { strict });

const modules = new Map<string, unknown>(
  Object.entries({
    ...real,
    zlib: zlibModule,
    buffer: { ...buffer, Blob: SimulatedBlob, File: SimulatedFile },
    sys: util,
    'path/posix': path.posix,
    'path/win32': path.win32,
    'util/types': util.types,
    diagnostics_channel: channels,
    string_decoder: stringDecoder,
    assert: Object.assign(withAssertions(assert), { strict }),
    'assert/strict': strict,
    async_hooks: asyncHooksModule,
    console: simulatedConsole,
    crypto: cryptoModule,
    dgram: dgramModule,
    dns: dnsModule,
    'dns/promises': dnsPromises,
    fs: fsModule,
    'fs/promises': fsPromises,
    http: httpModule,
    http2: http2Module,
    https: httpsModule,
    module: moduleModule,
    net,
    os: osModule,
    perf_hooks: perfHooksModule,
    process: simulatedProcess,
    readline: readlineModule,
    'readline/promises': readlinePromises,
    'stream/consumers': consumers,
    'stream/promises': streamPromises,
    timers: {
      ...timers,
      clearInterval: timers.clearTimeout,
      promises: timerPromises,
    },
    'timers/promises': timerPromises,
    tls,
    tty: { ...tty, isatty: () => false, ...refusing('tty', 'ReadStream', 'there is no terminal') },
    v8: v8Module,
    vm: vmModule,
  }),
);

for (const [name, simulated] of modules) {
  // The first four are overlays already, and loading `sys` prints a warning.
  if (['console', 'http', 'https', 'process', 'sys'].includes(name)) continue;
  keepConstructors(simulated as object, process.getBuiltinModule(name) as object);
}

rememberOriginals();

// Tracers, mocks and graceful-fs patch these modules, so each program needs its own view.
for (const name of ['crypto', 'dns', 'fs', 'net', 'os', 'tls']) {
  modules.set(name, overlay(modules.get(name) as object));
}

const loadedLate = new Map<string, () => unknown>([
  ['stream/web', webStreams],
  ['punycode', () => process.getBuiltinModule('node:punycode')],
]);

/** Returns a built-in module, or undefined if there is none with that name. */
export function find(name: string): unknown {
  if (name === 'schism:runtime') return runtimeModule;
  const id = name.startsWith('node:') ? name.slice(5) : name;
  const found = modules.get(id) ?? loadedLate.get(id)?.();
  runtimeModule.runtime.watch(found);
  // Without the `node:` prefix, a name such as `sqlite` refers to a package.
  return found ?? (isBuiltin(name) ? refusedModule(id) : undefined);
}

nameBuiltins(find);
nameModules(find);

/** Every module that is simulated, for the list in the docs. */
export const simulatedNames = [...modules.keys(), ...loadedLate.keys()];
