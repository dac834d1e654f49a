/** Start scripts wait for servers with native tools. A Node program waits in their place. */
import { fileURLToPath } from 'node:url';
import type { Env } from '../findings.ts';

export const waitFile = fileURLToPath(
  new URL(`./wait.${import.meta.url.endsWith('.ts') ? 'ts' : 'js'}`, import.meta.url),
);

export const isWait = ({ file }: { readonly file: string }): boolean => file === waitFile;

const PORTS: Env = { postgres: '5432', postgresql: '5432', redis: '6379', https: '443' };

/** The `host:port` of each server that a probe names. */
export function waitArguments(probe: string, env: Env): string[] {
  const text = probe.replaceAll(/["']/g, '');
  const urls = [...text.matchAll(/(\w+):\/\/(?:\S*@)?([\w.-]+)(?::(\d+))?/g)];
  if (urls.length > 0) {
    return urls.map(([, scheme = '', host, port]) => `${host}:${port ?? PORTS[scheme] ?? 80}`);
  }
  const pairs = [...text.matchAll(/(?:\s|\/dev\/tcp\/)([a-z][\w.-]*)[:/](\d+)\b/gi)];
  if (pairs.length > 0) return pairs.map(([, host, port]) => `${host}:${port}`);
  const [, ncHost, ncPort] = /\b(?:nc|ncat|netcat)\b.*?\s([a-z][\w.-]*)\s+(\d+)/i.exec(text) ?? [];
  const host = ncHost ?? /\s(?:-h\s*|--host[=\s])([\w.-]+)/.exec(text)?.[1] ?? env['PGHOST'];
  const port = ncPort ?? /\s(?:-p\s*|--port[=\s])(\d+)/.exec(text)?.[1];
  return host === undefined
    ? []
    : [`${host}:${port ?? (text.includes('redis-cli') ? 6379 : 5432)}`];
}
