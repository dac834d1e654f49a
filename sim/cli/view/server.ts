/** Serves the viewer on loopback, and notifies the browser when a trace changes. */
import { createReadStream, statSync, unwatchFile, watchFile } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { basename } from 'node:path';
import { pageOf, type PageSource, type SiteFile } from '../../report/viewer/index.ts';
import { ExitCode, UsageError, type Session } from '../terminal/index.ts';
import type { ViewFlags } from './flags.ts';
import type { Forks } from './forks.ts';
import type { Restored } from './restorer.ts';

const HOST = '127.0.0.1';
/** The interval at which the files are polled, in milliseconds. */
const LOOK = 500;

interface Served extends Omit<PageSource, 'traces' | 'story'> {
  readonly story: () => PageSource['story'];
  readonly forks: Forks | null;
  readonly restored: Restored;
}

/** Serves until interrupted. `about` is the viewer's data other than the traces. */
export function serve(
  paths: readonly string[],
  { story, forks, restored, ...about }: Served,
  flags: ViewFlags,
  session: Session,
): Promise<ExitCode> {
  const listeners = new Set<ServerResponse>();
  const traces = paths.map((path, i) => ({ name: basename(path), url: `trace/${i}` }));
  const source = { ...about, traces, events: 'events', ...(forks && { forkToken: forks.token }) };
  for (const path of paths) {
    watchFile(path, { interval: LOOK }, ({ mtimeMs }, before) => {
      if (mtimeMs === before.mtimeMs || mtimeMs === 0) return;
      for (const listener of listeners) listener.write('data: changed\n\n');
    });
  }
  return listen(flags, session, (request, response) => {
    if (request.url === '/fork')
      return forks ? void forks.answer(request, response) : refuse(response, 404);
    if (request.url !== '/story')
      return void answer(request, response, paths, source, listeners, restored);
    response.writeHead(200, { 'content-type': 'application/json' });
    response.end(JSON.stringify(story()));
  }).finally(() => {
    for (const path of paths) unwatchFile(path);
    for (const listener of listeners) listener.end();
  });
}

/** Serves static pages. The printed address opens the page `first`. */
export function servePages(
  pages: readonly SiteFile[],
  flags: ViewFlags,
  session: Session,
  first = 'index.html',
): Promise<ExitCode> {
  const urlOf = (path: string): string => `/${encodeURIComponent(path)}`;
  return listen(flags, session, ({ url }, response) => {
    const wanted = url === '/' ? urlOf(first) : url;
    const page = pages.find(({ path }) => urlOf(path) === wanted);
    if (page === undefined) refuse(response, 404);
    else if (page.path.endsWith('.js')) sendScript(page.text(), response);
    else sendPage(page.text(), response);
  });
}

type Answer = (request: IncomingMessage, response: ServerResponse) => void;

/** Listens on loopback until it is interrupted. */
function listen(flags: ViewFlags, { io }: Session, reply: Answer): Promise<ExitCode> {
  const server = createServer((request, response) => {
    // Prevents DNS rebinding: another website must not be able to read the traces.
    const host = (request.headers.host ?? '').replace(/:\d+$/, '');
    if (host !== HOST && host !== 'localhost') refuse(response, 403);
    else if (request.method !== (request.url === '/fork' ? 'POST' : 'GET')) refuse(response, 405);
    else reply(request, response);
  });
  return new Promise((resolve, reject) => {
    server.once('error', (error: NodeJS.ErrnoException) => {
      reject(new UsageError(`cannot serve on ${HOST}:${flags.port ?? 0}: ${why(error)}`));
    });
    server.listen(portOf(flags), HOST, () => {
      const address = server.address();
      const port = typeof address === 'object' && address !== null ? address.port : 0;
      const url = `http://${HOST}:${port}/`;
      io.progress?.end();
      io.print(`${url}\n`);
      io.note('press Ctrl-C to stop the server\n');
      if (flags.open && io.out.isTty && io.env['CI'] === undefined) void openBrowser(url);
    });
    io.onInterrupt(() => {
      server.close();
      server.closeAllConnections();
      resolve(ExitCode.interrupted);
    });
  });
}

async function answer(
  { url = '/' }: IncomingMessage,
  response: ServerResponse,
  paths: readonly string[],
  source: PageSource,
  listeners: Set<ServerResponse>,
  restored: Restored,
): Promise<void> {
  const [path, query = ''] = url.split('?');
  if (path === '/') return sendPage(pageOf(source), response);
  if (path === '/events') {
    response.writeHead(200, { 'content-type': 'text/event-stream', 'cache-control': 'no-store' });
    response.write(': here\n\n');
    listeners.add(response);
    response.on('close', () => listeners.delete(response));
    return;
  }
  const number = /^\/trace\/(\d+)$/.exec(path ?? '')?.[1];
  const file = number === undefined ? undefined : paths[Number(number)];
  if (file === undefined) return refuse(response, 404);
  const around = /^around=(\d+)$/.exec(query)?.[1];
  const bytes = await restored(file, around === undefined ? undefined : Number(around));
  if (bytes === null) sendFile(file, response);
  else response.writeHead(200, { 'content-type': 'application/octet-stream' }).end(bytes);
}

function sendPage(page: string, response: ServerResponse): void {
  // In a frame, another website could trick the user into a click that forks.
  response.writeHead(200, {
    'content-type': 'text/html; charset=utf-8',
    'x-frame-options': 'DENY',
  });
  response.end(page);
}

function sendScript(script: string, response: ServerResponse): void {
  response.writeHead(200, { 'content-type': 'text/javascript; charset=utf-8' }).end(script);
}

/** Streams the file, because a trace may be too large to hold in memory. */
function sendFile(file: string, response: ServerResponse): void {
  try {
    const { size } = statSync(file);
    const type = 'application/octet-stream';
    response.writeHead(200, { 'content-type': type, 'content-length': size });
    createReadStream(file)
      .on('error', () => response.destroy())
      .pipe(response);
  } catch {
    // The file has been removed. The viewer reports the 404.
    refuse(response, 404);
  }
}

function refuse(response: ServerResponse, status: number): void {
  response.writeHead(status).end();
}

function why({ code, message }: NodeJS.ErrnoException): string {
  if (code === 'EADDRINUSE') return 'the port is in use; remove --port to get a free one';
  return code === 'EACCES' ? 'permission denied; use port 1024 or higher' : (code ?? message);
}

function portOf({ port }: ViewFlags): number {
  if (port === undefined) return 0;
  const number = Number(port);
  if (Number.isInteger(number) && number >= 0 && number < 65_536) return number;
  throw new UsageError(`--port ${port}: expected a number from 0 to 65535`);
}

/** A failure needs no message, because the address has been printed. */
async function openBrowser(url: string): Promise<void> {
  const { default: open } = await import('open');
  const browser = await open(url).catch(() => null);
  browser?.on('error', () => {});
}
