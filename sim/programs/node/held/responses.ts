/** HTTP responses that a client has not read, and that still hold something up. */
import { IncomingMessage, type ClientRequest } from 'node:http';
import type { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import type { Emitters } from './emitters.ts';
import { keyOf, ownPlace, type Hooks, type Sites } from './hooks.ts';

export interface UnreadResponse {
  /** `GET /report` */
  readonly request: string;
  readonly status: number;
  /** When it came or was last read from, in milliseconds. */
  readonly since: number;
  /** The line of the user's code that made the request. */
  readonly place: string | null;
  /** False: the connection has closed, but a listener still waits for `end`. */
  readonly holdsConnection: boolean;
}

/** What undici, which implements `fetch`, keeps on a socket. */
interface Parser {
  readonly paused?: boolean;
  readonly statusCode: number;
  readonly client: object;
}

interface Request {
  readonly method: string;
  readonly path: string;
}

export class Responses {
  private readonly hooks: Hooks;
  private readonly emitters: Emitters;
  private readonly received: { request: ClientRequest; response: IncomingMessage; at: number }[] =
    [];
  /** For each open socket, how many bytes the program has taken, and when it last took any. */
  private readonly progress = new Map<Socket, { bytes: number; at: number }>();
  private readonly fetches: { readonly url: string; readonly sites: Sites }[] = [];

  constructor(hooks: Hooks, emitters: Emitters) {
    this.hooks = hooks;
    this.emitters = emitters;
    emitters.onEvent = (emitter, event, response) => {
      if (event === 'response' && response instanceof IncomingMessage) {
        const request = emitter as ClientRequest;
        // Wrappers such as follow-redirects emit the same response again.
        if (Reflect.get(response, 'req') !== request) return;
        this.received.push({ request, response, at: hooks.now });
      } else if (event === 'connect' && keyOf(emitter) !== undefined) {
        this.progress.set(emitter as Socket, { bytes: 0, at: hooks.now });
      }
    };
    hooks.listen('onFetch', (target) => {
      const url: unknown = typeof target === 'string' ? target : Reflect.get(Object(target), 'url');
      const text = target instanceof URL ? target.href : url;
      if (typeof text === 'string') this.fetches.push({ url: text, sites: hooks.sites() });
    });
  }

  /** Call this after each input. A slow reader is paused most of the time, but makes progress. */
  sample(): void {
    for (const [socket, { bytes }] of this.progress) {
      const taken = socket.bytesRead - socket.readableLength - bufferedByFetch(socket);
      if (socket.destroyed) this.progress.delete(socket);
      else if (taken !== bytes) this.progress.set(socket, { bytes: taken, at: this.hooks.now });
    }
  }

  unread(): UnreadResponse[] {
    return [...this.ofHttp(), ...this.ofUndici()];
  }

  private ofHttp(): UnreadResponse[] {
    return this.received.flatMap(({ request, response, at: since }) => {
      const { readableFlowing, readableDidRead, destroyed, statusCode: status = 0 } = response;
      const holdsConnection = (response.socket as Socket | null)?.destroyed === false;
      if (readableFlowing !== null || readableDidRead || destroyed) return [];
      // Node itself has one listener for `end`.
      if (!holdsConnection && response.listenerCount('end') < 2) return [];
      const place = this.emitters.placeOf(request);
      const text = `${request.method} ${request.path}`;
      return [{ request: text, status, since, place, holdsConnection }];
    });
  }

  /** undici buffers a small body and frees its connection. For a larger one its parser pauses. */
  private ofUndici(): UnreadResponse[] {
    return [...this.progress].flatMap(([socket, { at: since }]) => {
      const { parser, request } = pausedOn(socket) ?? {};
      if (parser === undefined || request === undefined) return [];
      const { method, path } = request;
      const same = this.fetches.filter(({ url }) => url.replace(/^\w+:\/\/[^/]*\/?/, '/') === path);
      const [place = null, ...others] = new Set(same.map(({ sites }) => ownPlace(sites)));
      const found = { request: `${method} ${path}`, status: parser.statusCode, since };
      return [{ ...found, place: others.length === 0 ? place : null, holdsConnection: true }];
    });
  }
}

/** The request whose response has filled the buffers of undici. */
function pausedOn(socket: Socket): { parser: Parser; request: Request | undefined } | null {
  const parser = field(socket, 'parser') as Parser | null | undefined;
  if (parser?.paused !== true) return null;
  const queue = field(parser.client, 'queue') as Request[] | undefined;
  return { parser, request: queue?.[field(parser.client, 'running index') as number] };
}

/** A program may take many small chunks from this buffer before undici reads the socket again. */
function bufferedByFetch(socket: Socket): number {
  const request = pausedOn(socket)?.request;
  const handler = request && (field(request, 'handler') as { body?: Readable } | undefined);
  return handler?.body?.readableLength ?? 0;
}

/** Each copy of undici has symbols of its own. */
function field(owner: object, name: string): unknown {
  const key = Object.getOwnPropertySymbols(owner).find(({ description }) => description === name);
  return key && Reflect.get(owner, key);
}
