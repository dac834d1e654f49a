/** NATS with JetStream. `count` servers form one cluster. */
import { z } from 'zod';
import { bin, port } from './options.ts';
import type { Server } from './server.ts';

export const natsOptions = z.strictObject({
  port: port(4222),
  bin,
  sync_interval: z
    .string()
    .regex(/^(?:always|\d+(?:ms|s|m|h))$/, "expected 'always' or a duration: 10s")
    .optional()
    .describe('When JetStream syncs its files. It needs NATS 2.10; the default is 2m.'),
  jetstream: z
    .record(z.string().regex(/^2\.\d+$/), z.string())
    .optional()
    .describe(
      "More settings for its block `jetstream`, by the first version that has them: '2.10'.",
    ),
  config: z.string().default('').describe('More lines for its configuration file.'),
});
export type NatsOptions = z.input<typeof natsOptions>;

export interface NatsView {
  /** The messages that a stream holds, the oldest first. */
  readonly stream: (name: string) => Promise<{ seq: number; subject: string; data: string }[]>;
}

interface Reply {
  readonly error?: { readonly code: number; readonly description: string };
  readonly state: { readonly first_seq: number; readonly last_seq: number };
  readonly message?: { readonly subject: string; readonly data?: string };
}

const [ROUTE_PORT, MONITOR_PORT] = [6222, 8222];
const MESSAGE = /^MSG .*\r\n(.*)\r\n/m;

/** 10 for 2.10.27. An unknown version counts as the newest. */
const minorOf = (version: string): number =>
  Number(/(?:^|v)2\.(\d+)/.exec(version)?.[1] ?? Infinity);

export const natsServer: Server<z.output<typeof natsOptions>> = {
  executables: ['nats-server'],
  install: 'apt-get install nats-server',
  tested: ['2.9', '2.10', '2.15'],
  options: natsOptions,
  start({ host, hosts, options, version }) {
    const routes = hosts.filter((one) => one !== host).map((one) => `nats://${one}:${ROUTE_PORT}`);
    const sync = options.sync_interval ? `, sync_interval: "${options.sync_interval}"` : '';
    const more = Object.entries(options.jetstream ?? {})
      .map(([first, settings]) => (minorOf(first) <= minorOf(version) ? `, ${settings}` : ''))
      .join('');
    const lines = [
      `server_name: "${host}"`,
      `port: ${options.port}`,
      `http_port: ${MONITOR_PORT}`,
      `jetstream { store_dir: "/data"${sync}${more} }`,
      routes.length === 0
        ? ''
        : `cluster { name: main, port: ${ROUTE_PORT}, routes: ${JSON.stringify(routes)} }`,
      options.config,
    ];
    return {
      args: ['--config', '/data/nats.conf'],
      files: { '/data/nats.conf': `${lines.join('\n')}\n` },
      ready: [{ port: MONITOR_PORT, send: 'GET /healthz HTTP/1.0\r\n\r\n', expect: /^\S+ 200/ }],
    };
  },
  view: ({ connect, refuse }, { options }): NatsView => ({
    async stream(name) {
      if (!/^[\w-]+$/.test(name)) refuse(`"${name}" is not the name of a stream`);
      const exchange = connect(options.port);
      exchange('CONNECT {"verbose":false}\r\nSUB reply 1\r\n', (reply) => reply.includes('\n'));
      const ask = (subject: string, body = '') => {
        const request = `PUB $JS.API.STREAM.${subject}.${name} reply ${body.length}\r\n${body}\r\n`;
        const reply = String(exchange(request, (bytes) => MESSAGE.test(String(bytes))));
        return JSON.parse(MESSAGE.exec(reply)?.[1] ?? '') as Reply;
      };
      const { state, error } = ask('INFO');
      if (error !== undefined) throw new Error(`${name}: ${error.description}`);
      const messages = [];
      for (let seq = Math.max(state.first_seq, 1); seq <= state.last_seq; seq++) {
        const { message, error: failure } = ask('MSG.GET', JSON.stringify({ seq }));
        if (failure !== undefined && failure.code !== 404) throw new Error(failure.description);
        const data = Buffer.from(message?.data ?? '', 'base64').toString();
        if (message !== undefined) messages.push({ seq, subject: message.subject, data });
      }
      return messages;
    },
  }),
  hidesPeers: true,
  logLine: (line) =>
    /\[FTL\] (.*)/.exec(line)?.[1] ??
    /\] +((?:(?:Error|Missing) .*(?:stream|consumer)|Stream metafile).*)/.exec(line)?.[1] ??
    /\] +((?:Restored|.*new \w+ leader).*)/.exec(line)?.[1] ??
    null,
};
