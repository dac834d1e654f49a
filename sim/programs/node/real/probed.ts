/** Runs inside a real `node` while `schism try` probes it: prints routes, reads and writes. */
import { subscribe } from 'node:diagnostics_channel';
import { writeSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import Module, { createRequire } from 'node:module';
import type { Work } from '../patches/swap.ts';
import { watchBody } from '../served/bodies.ts';
import { Routers } from '../served/routers.ts';
import { PROBED, type Sighting } from './names.ts';

/** What has been printed since the last request began. */
const told = new Set<string>();

function tell(sighting: Sighting): void {
  try {
    const text = JSON.stringify(sighting);
    if (told.has(text)) return;
    told.add(text);
    const line = Buffer.from(`${PROBED.mark}${text}\n`);
    for (let at = 0; at < line.length;) at += writeSync(2, line, at);
  } catch {
    // Standard error is closed, or a schema refers to itself.
  }
}

function wrap(owner: object, name: string, around: (real: Work) => Work): void {
  const real: unknown = Reflect.get(owner, name);
  if (typeof real === 'function') Reflect.set(owner, name, around(real as Work));
}

const routers = new Routers({ wrap });

wrap(
  Module.prototype,
  '_compile',
  (real) =>
    function (this: unknown, ...given: unknown[]) {
      const result = real.apply(this, given);
      const [[code, file], { exports }] = [given as [string, string], this as { exports: unknown }];
      if (!file.includes('/node_modules/')) routers.read(code);
      else if (file.endsWith('/better-sqlite3/lib/database.js')) watchSqlite(exports as Work);
      else routers.watch(file, exports);
      return result;
    },
);

try {
  // Hono is mostly imported as an ES module, which the hook above does not see.
  const load = createRequire(process.argv[1] ?? '');
  const file = load
    .resolve('hono/router/smart-router')
    .replace(/cjs\/(router\/.*)index/, '$1router');
  load(file);
} catch {
  // The project has no Hono.
}

function watchSqlite({ prototype }: Work): void {
  wrap(
    prototype as object,
    'prepare',
    (prepare) =>
      function (this: unknown, ...given: unknown[]) {
        const statement = prepare.apply(this, given) as { readonly: boolean; source: string };
        if (statement.readonly || (this as { memory: boolean }).memory) return statement;
        for (const name of ['run', 'get', 'all']) {
          wrap(statement, name, (real) => (...values: unknown[]) => {
            const result = real.apply(statement, values);
            const { changes, length } = Object(result) as { changes?: number; length?: number };
            if (result !== undefined && (changes ?? length) !== 0) tell({ sql: statement.source });
            return result;
          });
        }
        return statement;
      },
  );
}

let stopWatching = () => {};
subscribe('http.server.request.start', (message) => {
  const { headers } = (message as { request: IncomingMessage }).request;
  told.clear();
  stopWatching();
  if (!(PROBED.header in headers)) return;
  stopWatching = watchBody({
    proxyOf: (value, handler) => new Proxy(value, handler),
    json: JSON,
    isUser: () => true,
    isBody: (text) =>
      typeof text === 'string' && Buffer.byteLength(text) === Number(headers['content-length']),
    onParse: () => tell({ isParsed: true }),
    onRead: (read) => tell({ read }),
  });
});

let routes = -1;
subscribe('http.server.response.finish', () => {
  const served = routers.served();
  if (served.routes.length !== routes) tell({ served });
  routes = served.routes.length;
});
