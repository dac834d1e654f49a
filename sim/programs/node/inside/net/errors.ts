/** Network errors, with the same fields as in Node. */
import { isIP } from 'node:net';
import { lookUp } from '../../../machine/net/names.ts';
import { advise } from '../refusal.ts';
import { running } from '../../runtime.ts';

const numbers: Readonly<Record<string, number>> = {
  EADDRINUSE: -98,
  EADDRNOTAVAIL: -99,
  EACCES: -13,
  EAI_AGAIN: -3001,
  EBADF: -9,
  ECONNREFUSED: -111,
  ECONNRESET: -104,
  EHOSTUNREACH: -113,
  EINVAL: -22,
  EMSGSIZE: -90,
  ENOENT: -2,
  ENOTFOUND: -3008,
  EPIPE: -32,
  EPROTO: -71,
  ETIMEDOUT: -110,
};

/** Only errors of `listen` include a description of their code. */
const descriptions: Readonly<Record<string, string>> = {
  EADDRINUSE: ': address already in use',
  EADDRNOTAVAIL: ': address not available',
};

export interface NetworkError extends Error {
  code: string;
  syscall: string;
}

export function networkError(
  code: string,
  syscall: string,
  address?: string,
  port?: number | string,
): NetworkError {
  const where = address === undefined ? '' : ` ${address}${port ? `:${port}` : ''}`;
  const words = syscall === 'listen' ? (descriptions[code] ?? '') : '';
  const error = new Error(`${syscall} ${code}${words}${where}`);
  const place = { ...(address !== undefined && { address }), ...(port ? { port } : {}) };
  return Object.assign(error, { errno: numbers[code] ?? -1, code, syscall }, place);
}

export function lookupError(code: string, hostname: string, syscall = 'getaddrinfo'): NetworkError {
  const error = new Error(`${syscall} ${code} ${hostname}`);
  return Object.assign(error, { errno: numbers[code], code, syscall, hostname });
}

export function unknownHostText(hostname: string): string {
  const advice = 'add a program of that name, or a stand-in for it (run: http)';
  return `the cluster has no host named ${hostname}: ${advice}`;
}

function notFound(hostname: string): NetworkError {
  running().world.lacksHost?.(hostname);
  advise(unknownHostText(hostname));
  return lookupError('ENOTFOUND', hostname);
}

/** Like getaddrinfo: returns the addresses of one family, or of both if `family` is 0. */
export function addressesOf(host: string, family = 0): readonly string[] | Error {
  const found = lookUp(host, running());
  if (found === 'ENOTFOUND') return notFound(host);
  if (found === 'EAI_AGAIN') return lookupError(found, host);
  const fitting = found.filter((one) => family === 0 || one === host || isIP(one) === family);
  return fitting.length > 0 ? fitting : lookupError('ENOTFOUND', host);
}
