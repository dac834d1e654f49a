/** etcd. `count` servers form one cluster. */
import { z } from 'zod';
import { bin, port } from './options.ts';
import type { Server } from './server.ts';

export const etcdOptions = z.strictObject({ port: port(2379), bin });
export type EtcdOptions = z.input<typeof etcdOptions>;

export interface EtcdView {
  /** A linearizable read. */
  readonly get: (key: string) => Promise<string | null>;
  /** The values of all keys with this prefix, by key. */
  readonly entries: (prefix?: string) => Promise<Record<string, string>>;
}

type Range = { readonly error?: string; readonly kvs?: { key: string; value?: string }[] };

const PEER_PORT = 2380;
const base64 = (bytes: string | Uint8Array) => Buffer.from(bytes).toString('base64');
const textOf = (encoded = '') => Buffer.from(encoded, 'base64').toString();

export const etcdServer: Server<z.output<typeof etcdOptions>> = {
  executables: ['etcd'],
  install: 'apt-get install etcd-server',
  tested: ['3.4', '3.5'],
  options: etcdOptions,
  start: ({ host, hosts, options }) => ({
    args: [
      `--name=${host}`,
      '--data-dir=/data/etcd',
      '--logger=zap',
      `--listen-client-urls=http://0.0.0.0:${options.port}`,
      `--advertise-client-urls=http://${host}:${options.port}`,
      `--listen-peer-urls=http://0.0.0.0:${PEER_PORT}`,
      `--initial-advertise-peer-urls=http://${host}:${PEER_PORT}`,
      `--initial-cluster=${hosts.map((one) => `${one}=http://${one}:${PEER_PORT}`).join()}`,
    ],
    // With more, Go wakes an idle thread for each message, which doubles the system calls.
    env: { GOMAXPROCS: '1' },
    ready: [
      { port: options.port, send: 'GET /health HTTP/1.0\r\n\r\n', expect: /"health":"true"/ },
    ],
  }),
  view({ connect }, { options }): EtcdView {
    const range = (request: object): [string, string][] => {
      const body = JSON.stringify(request);
      const head = `POST /v3/kv/range HTTP/1.0\r\nContent-Length: ${body.length}\r\n\r\n`;
      const reply = String(connect(options.port)(head + body));
      const { error, kvs = [] } = JSON.parse(reply.slice(reply.indexOf('{'))) as Range;
      if (error !== undefined) throw new Error(error);
      return kvs.map(({ key, value }) => [textOf(key), textOf(value)]);
    };
    return {
      get: async (key) => range({ key: base64(key) })[0]?.[1] ?? null,
      async entries(prefix = '') {
        // No UTF-8 text has the byte 255.
        const end = Buffer.concat([Buffer.from(prefix), Buffer.of(255)]);
        return Object.fromEntries(range({ key: base64(prefix || '\0'), range_end: base64(end) }));
      },
    };
  },
  hidesPeers: true,
  expectedExit: /has been permanently removed from the cluster/,
  logLine(line) {
    const [, level, text = ''] = /^\{"level":"(\w+)".*?"msg":"(.*?)"[,}]/.exec(line) ?? [];
    if (level === 'fatal' || level === 'panic') return text;
    if (/^(?:failed to defragment|applied snapshot)$/.test(text)) return text;
    return (
      /became (?:leader|follower) at term \d+|stepped down to follower.*/.exec(text)?.[0] ?? null
    );
  },
};
