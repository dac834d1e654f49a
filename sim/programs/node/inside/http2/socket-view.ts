/** How programs see the socket of an HTTP/2 session. */
import { Http2ServerRequest } from 'node:http2';
import { PassThrough } from 'node:stream';
import { failure } from './frames.ts';

/** Node's request and response classes look for a session's socket under a private symbol. */
function findSocketKey(): PropertyKey {
  let found: PropertyKey = '';
  const session = new Proxy({}, { get: (_target, key) => ((found = key), {}) });
  const stream = Object.assign(new PassThrough(), { session });
  void new Http2ServerRequest(stream as never, {}, {}, []).socket.remotePort;
  return found;
}
export const SOCKET = findSocketKey();

/** Finds a private symbol under which Node's request class looks into its stream. */
function findStreamKey(description: string): symbol {
  const keys = new Set<string | symbol>();
  const stream = new Proxy(new PassThrough(), {
    get: (target, key): unknown => (keys.add(key), Reflect.get(target, key)),
  });
  const request = new Http2ServerRequest(stream as never, {}, {}, []);
  try {
    stream.emit('end');
    request.emit('close');
  } catch {
    // It has called a method that this stream lacks.
  }
  const found = [...keys].find((key) => typeof key === 'symbol' && key.description === description);
  return (found ?? Symbol(description)) as symbol;
}
/** A method that opens the window of flow control. */
export const CONSUME = findStreamKey('consumeInbound');
/** If it is true, the request is destroyed and emits no `end`. */
export const INCOMPLETE = findStreamKey('incomplete');

const FORBIDDEN =
  /^(?:destroy|emit|end|pause|read|resume|write|set(?:Encoding|KeepAlive|NoDelay))$/;
const OF_SESSION = /^(?:setTimeout|ref|unref)$/;

/** A view of the socket through which a program cannot read or write. */
export function viewOf<Socket extends object>(socket: Socket, session: object): Socket {
  const ownerOf = (key: string | symbol): object => {
    if (!FORBIDDEN.test(String(key))) return OF_SESSION.test(String(key)) ? session : socket;
    const message = 'HTTP/2 sockets should not be directly manipulated (e.g. read and written)';
    throw failure('NO_SOCKET_MANIPULATION', message);
  };
  return new Proxy(socket, {
    get(_target, key) {
      const value: unknown = Reflect.get(ownerOf(key), key);
      return typeof value === 'function' ? (value.bind(ownerOf(key)) as unknown) : value;
    },
    set: (_target, key, value) => Reflect.set(ownerOf(key), key, value),
  });
}
