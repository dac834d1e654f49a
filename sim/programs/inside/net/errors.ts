/** Errors of the network, with the fields by which programs tell them apart. */

import { advise } from '../refusal.ts';

const numbers: Readonly<Record<string, number>> = {
  EADDRINUSE: -98,
  ECONNREFUSED: -111,
  ECONNRESET: -104,
  EHOSTUNREACH: -113,
  EPIPE: -32,
  EPROTO: -71,
  ETIMEDOUT: -110,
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
  const where = address === undefined ? '' : ` ${address}${port === undefined ? '' : `:${port}`}`;
  const words = code === 'EADDRINUSE' ? `: address already in use` : '';
  const error = new Error(`${syscall} ${code}${words}${where}`) as NetworkError;
  return Object.assign(error, { errno: numbers[code] ?? -1, code, syscall, address, port });
}

export function notFound(hostname: string): NetworkError {
  const advice = 'add a program of that name, or a stand-in for it (run: http)';
  advise(`no host of this cluster is called ${hostname}: ${advice}`);
  const error = new Error(`getaddrinfo ENOTFOUND ${hostname}`) as NetworkError;
  return Object.assign(error, {
    errno: -3008,
    code: 'ENOTFOUND',
    syscall: 'getaddrinfo',
    hostname,
  });
}
