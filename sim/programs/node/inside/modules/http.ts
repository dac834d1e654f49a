/** Node's real http over simulated sockets. Only connections, agents and dates are replaced. */
import http from 'node:http';
import https from 'node:https';
import type { Duplex } from 'node:stream';
import { inherits } from 'node:util';
import { running } from '../../runtime.ts';
import { listenerMethods, makeListener, net } from '../net/index.ts';
import type { Server as Listening, Socket } from '../net/index.ts';
import { keepConstructors } from '../constructors.ts';
import { overlay } from '../overlay.ts';
import { refusal } from '../refusal.ts';
import { secure, tls } from '../tls/index.ts';
import { expectType } from '../wrong-argument.ts';
import { orderIdleConnections } from './idle-connections.ts';
import { withReplaced } from './members.ts';
import { watchSlowRequests } from './slow-requests.ts';
import { webClient } from './web.ts';

type Kind = 'http:' | 'https:';
interface Internals {
  _storeHeader(firstLine: string, headers: unknown): void;
}

/** `[::1]:3000`. A Unix socket has no such address. */
function localAddressOf(socket: http.IncomingMessage['socket'] | null): string | undefined {
  if (socket?.localAddress === undefined) return undefined;
  const host = socket.localAddress.replace(/^::ffff:/, '');
  return `${host.includes(':') ? `[${host}]` : host}:${socket.localPort}`;
}

/** Replaces Node's class, which would take the Date header from the real clock. */
function ServerResponse(this: http.ServerResponse, ...given: unknown[]): void {
  Reflect.apply(http.ServerResponse, this, given);
  const { own, servers } = running();
  const { req } = this;
  // Packages also create responses for WebSocket upgrades and injected requests. Skip those.
  if (!(req instanceof http.IncomingMessage) || Reflect.get(req, 'upgrade') !== false) return;
  const text = `${req.method} ${req.url}`;
  const address = servers.size > 1 ? localAddressOf(req.socket) : undefined;
  own.received.push({ id: ++own.requests, text, address, response: this });
}
inherits(ServerResponse, http.ServerResponse);
Object.assign(ServerResponse.prototype as object, {
  _storeHeader(this: http.ServerResponse, firstLine: string, headers: unknown): void {
    const given = Array.isArray(headers) ? headers.flat() : Object.keys(headers ?? {});
    const hasDate = this.hasHeader('date') || given.some((name) => /^date$/i.test(String(name)));
    const { sendDate } = this;
    this.sendDate = false;
    const line =
      hasDate || !sendDate ? firstLine : `${firstLine}Date: ${new Date().toUTCString()}\r\n`;
    (http.ServerResponse.prototype as unknown as Internals)._storeHeader.call(this, line, headers);
    this.sendDate = sendDate;
  },
});

/** Node would connect to the proxy with its own sockets. */
function refuseProxy(name: string, env: unknown): void {
  const variables = Object.entries(Object(env) as object);
  if (!variables.some(([key, value]) => /^https?_proxy$/i.test(key) && value)) return;
  throw refusal(`${name} is not simulated: use an agent of a package, or no proxy`);
}

function setGlobalProxyFromEnv(env: unknown = process.env): () => void {
  refuseProxy('http.setGlobalProxyFromEnv', env);
  return () => {};
}

/** Agent is a function, as in Node, because older packages call it on their own `this`. */
function agentOf(protocol: Kind, defaultPort: number, connect: typeof net.connect) {
  function Agent(this: unknown, options?: { readonly proxyEnv?: unknown }): unknown {
    refuseProxy('the option proxyEnv of an agent', options?.proxyEnv);
    const self =
      this instanceof Agent ? this : (Object.create(Agent.prototype as object) as object);
    Reflect.apply(http.Agent, self, [{ protocol, defaultPort, ...options }]);
    return self;
  }
  const Base = protocol === 'http:' ? http.Agent : PlainAgent;
  Object.setPrototypeOf(Agent.prototype, Base.prototype);
  Object.assign(Agent.prototype as object, { createConnection: connect });
  return Object.setPrototypeOf(Agent, Base) as typeof http.Agent;
}
const PlainAgent: typeof http.Agent = agentOf('http:', 80, net.connect);
const SecureAgent = agentOf('https:', 443, tls.connect);
// Connections with different TLS options go into different pools.
for (const name of ['getName', 'addRequest', 'keepSocketAlive']) {
  Reflect.set(SecureAgent.prototype, name, Reflect.get(https.Agent.prototype, name));
}

/** The current program's global agent, with the same options as Node's. */
function ownAgent(kind: Kind): http.Agent {
  const { agents } = running().own;
  const known = agents.get(kind) as http.Agent | undefined;
  if (known !== undefined) return known;
  const options = { keepAlive: true, scheduling: 'lifo', timeout: 5000 } as const;
  const made = kind === 'https:' ? new SecureAgent(options) : new PlainAgent(options);
  agents.set(kind, made);
  return made;
}

/** Adds the simulated default agent to the arguments `(url, options, callback)`. */
function withAgent(kind: Kind, given: readonly unknown[]): unknown[] {
  const all = [...given];
  const place = typeof all[0] === 'string' || all[0] instanceof URL ? 1 : 0;
  const asked = all[place];
  const hasOptions = typeof asked === 'object' && asked !== null;
  const options = hasOptions
    ? Object.assign(Object.create(Object.getPrototypeOf(asked) as object) as object, asked)
    : {};
  const { globalAgent } = (kind === 'http:' ? httpModule : httpsModule) as typeof http;
  all.splice(place, hasOptions ? 1 : 0, { ...options, _defaultAgent: globalAgent });
  return all;
}

function serverOf(isSecure: boolean): (...given: unknown[]) => http.Server {
  function Server(this: unknown, options?: unknown, listener?: unknown): http.Server {
    const isMade = this instanceof http.Server;
    const server = (isMade ? this : Object.create(Server.prototype)) as http.Server;
    const [asked, call] = typeof options === 'function' ? [{}, options] : [options, listener];
    expectType('options', 'object', asked ?? {});
    Reflect.apply(http.Server, server, [{ ServerResponse, ...(asked as object) }, call]);
    makeListener(server as unknown as Listening);
    if (isSecure) {
      const [serve] = server.listeners('connection') as [() => void];
      server.off('connection', serve).on('secureConnection', serve);
      server.on('tlsClientError', (error, socket) => server.emit('clientError', error, socket));
      const chooses = 'ALPNCallback' in Object(asked);
      secure(server, { ...(!chooses && { ALPNProtocols: ['http/1.1'] }), ...(asked as object) });
    }
    const event = isSecure ? 'secureConnection' : 'connection';
    server.on(event, (socket: Duplex) => watchSlowRequests(server, socket));
    orderIdleConnections(server, event);
    return server.on('listening', () => stopPolling(server));
  }
  inherits(Server, http.Server);
  Object.defineProperties(Server.prototype, listenerMethods);
  return Server;
}

/** Stops the real timer with which Node's server checks for slow requests. */
function stopPolling(server: http.Server): void {
  const fields = server as unknown as Record<symbol, { close?(): void } | undefined>;
  for (const symbol of Object.getOwnPropertySymbols(server)) {
    if (symbol.description === 'http.server.connectionsCheckingInterval') fields[symbol]?.close?.();
  }
}

/** A function, as in Node, because older packages call it on their own `this`. */
function ClientRequest(this: http.ClientRequest, ...given: unknown[]): void {
  Reflect.apply(http.ClientRequest, this, withAgent('http:', given));
}
inherits(ClientRequest, http.ClientRequest);
Object.assign(ClientRequest.prototype as object, {
  /** A socket reused from the agent's pool takes the async context of its new request. */
  onSocket(this: http.ClientRequest, ...given: [Partial<Socket> | undefined]): void {
    given[0]?.link?.keepContext();
    Reflect.apply(http.ClientRequest.prototype.onSocket, this, given);
  },
});

const OF_UNDICI = ['WebSocket', 'CloseEvent', 'MessageEvent'] as const;

/** Creates the `http` or `https` module. */
function moduleOf(kind: Kind): object {
  const request = (...given: unknown[]) =>
    Reflect.construct(
      http.ClientRequest,
      withAgent(kind, given),
      ClientRequest,
    ) as http.ClientRequest;
  const get = (...given: unknown[]) => {
    const made = request(...given);
    made.end();
    return made;
  };
  const isSecure = kind === 'https:';
  const Server = serverOf(isSecure);
  const made = withReplaced(http, {
    ...Object.fromEntries(OF_UNDICI.map((name) => [name, undefined])),
    setGlobalProxyFromEnv,
    Agent: isSecure ? SecureAgent : PlainAgent,
    ClientRequest,
    ServerResponse,
    Server,
    createServer: (...given: unknown[]) => Server(...given),
    request,
    get,
  });
  for (const name of OF_UNDICI) {
    Object.defineProperty(made, name, { enumerable: true, get: () => webClient()[name] });
  }
  keepConstructors(made, http);
  return overlay(
    Object.defineProperty(made, 'globalAgent', { enumerable: true, get: () => ownAgent(kind) }),
  );
}

export const httpModule = moduleOf('http:');
export const httpsModule = moduleOf('https:');
