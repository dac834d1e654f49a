/** Node's real http over simulated sockets: only connections, agents and dates are ours. */
import http, { type RequestOptions } from 'node:http';
import { running } from '../../turn.ts';
import { makeListener, net, type Server as Listening } from '../net/index.ts';
import { overlay } from '../overlay.ts';
import { encrypt, tls } from './tls.ts';

type Answered = (response: http.IncomingMessage) => void;
type Kind = 'http:' | 'https:';
interface Internals {
  _storeHeader(firstLine: string, headers: unknown): void;
}

/** The real one writes the date of the real clock. */
class ServerResponse extends http.ServerResponse {
  constructor(request: http.IncomingMessage) {
    super(request);
    this.sendDate = false;
  }
  _storeHeader(firstLine: string, headers: unknown): void {
    const given = typeof headers === 'object' && headers !== null ? Object.keys(headers) : [];
    const hasDate = this.hasHeader('date') || given.some((name) => name.toLowerCase() === 'date');
    const date = `Date: ${new Date().toUTCString()}\r\n`;
    const line = hasDate ? firstLine : firstLine + date;
    (http.ServerResponse.prototype as unknown as Internals)._storeHeader.call(this, line, headers);
  }
}

/** A function, as Node's: older packages call it on their own `this`. */
function agentOf(protocol: Kind, defaultPort: number, connect: typeof net.connect) {
  function Agent(this: unknown, options?: object): unknown {
    const self =
      this instanceof Agent ? this : (Object.create(Agent.prototype as object) as object);
    Reflect.apply(http.Agent, self, [options]);
    return Object.assign(self, { protocol, defaultPort });
  }
  const Base = protocol === 'http:' ? http.Agent : PlainAgent;
  Object.setPrototypeOf(Agent.prototype, Base.prototype);
  Object.assign(Agent.prototype as object, { createConnection: connect });
  return Object.setPrototypeOf(Agent, Base) as typeof http.Agent;
}
const PlainAgent: typeof http.Agent = agentOf('http:', 80, net.connect);
const SecureAgent = agentOf('https:', 443, tls.connect);

/** The agent of the program that asks, as Node makes it for itself. */
function ownAgent(kind: Kind): http.Agent {
  const { agents } = running().own;
  const known = agents.get(kind) as http.Agent | undefined;
  if (known !== undefined) return known;
  const options = { keepAlive: true, scheduling: 'lifo', timeout: 5000 } as const;
  const made = kind === 'https:' ? new SecureAgent(options) : new PlainAgent(options);
  agents.set(kind, made);
  return made;
}

/** (url, options, callback) → the same, with our agent as the one that Node falls back to. */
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

function Server(this: unknown, options?: object | Answered, listener?: Answered): unknown {
  return Object.setPrototypeOf(makeServer(options, listener), (new.target ?? Server).prototype);
}
Server.prototype = http.Server.prototype;

function makeServer(options?: object | Answered, listener?: Answered): http.Server {
  const asked = typeof options === 'object' && options !== null ? options : {};
  const call = typeof options === 'function' ? options : listener;
  const server = new http.Server(
    { ServerResponse, ...asked } as http.ServerOptions,
    call as http.RequestListener,
  );
  makeListener(server as unknown as Listening);
  server.on('listening', () => stopPolling(server));
  return server;
}

/** The real server looks for slow requests by a timer of the host. */
function stopPolling(server: http.Server): void {
  const fields = server as unknown as Record<symbol, { close?(): void } | undefined>;
  for (const symbol of Object.getOwnPropertySymbols(server)) {
    if (symbol.description === 'http.server.connectionsCheckingInterval') fields[symbol]?.close?.();
  }
}

function makeSecureServer(options?: object | Answered, listener?: Answered): http.Server {
  const server = makeServer(options, listener) as http.Server & { expectsTls?: boolean };
  server.expectsTls = true;
  server.prependListener('connection', encrypt);
  return server;
}
function SecureServer(this: unknown, options?: object | Answered, listener?: Answered): unknown {
  return makeSecureServer(options, listener);
}
SecureServer.prototype = http.Server.prototype;

/** A module whose requests take the agent of that kind. */
function moduleOf(kind: Kind): object {
  class ClientRequest extends http.ClientRequest {
    constructor(...given: unknown[]) {
      super(...(withAgent(kind, given) as [RequestOptions]));
    }
  }
  const request = (...given: unknown[]) => new ClientRequest(...given);
  const get = (...given: unknown[]) => {
    const made = request(...given);
    made.end();
    return made;
  };
  const isSecure = kind === 'https:';
  const made = {
    ...http,
    Agent: isSecure ? SecureAgent : PlainAgent,
    ClientRequest,
    ServerResponse,
    Server: isSecure ? SecureServer : Server,
    createServer: isSecure ? makeSecureServer : makeServer,
    request,
    get,
  };
  return overlay(
    Object.defineProperty(made, 'globalAgent', { enumerable: true, get: () => ownAgent(kind) }),
  );
}

export const httpModule = moduleOf('http:');
export const httpsModule = moduleOf('https:');
