/** Listens on a stand-in's ports. TLS has no certificate, which simulated clients accept. */
import { createServer, type RequestListener, type Server } from 'node:http';
import { createServer as createSecureServer } from 'node:https';

interface Ports {
  readonly port: number | readonly number[];
  readonly tls_port: number | null;
}

export function portsOf({ port, tls_port }: Ports): { port: number; secure: boolean }[] {
  const all = new Set([port, tls_port ?? []].flat());
  return [...all].map((one) => ({ port: one, secure: one === tls_port }));
}

export function serveHttp(ports: Ports, listener: RequestListener): Server[] {
  return portsOf(ports).map(({ port, secure }) =>
    (secure ? createSecureServer(listener) : createServer(listener)).listen(port),
  );
}
