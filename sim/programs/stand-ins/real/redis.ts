/** The real Redis and its Sentinel. Of `count` servers the first is the primary. */
import type { z } from 'zod';
import { redisOptions } from '../redis/options.ts';
import { parseAddress } from '../redis/settings.ts';
import { asText, redisView } from '../redis/view.ts';
import { sentinelOptions, type SentinelSettings } from '../sentinel/options.ts';
import { parseReply } from '../sentinel/replies.ts';
import type { Exchange, Server, ViewTools } from './server.ts';

const CONFIG = '/data/redis.conf';
const EVENTS = /\+(?:odown|switch-master|convert-to-slave).*|MASTER MODE enabled|Flushing old data/;

const installed = {
  executables: ['redis-server', 'valkey-server'],
  install: 'apt-get install redis-server',
  tested: ['7.0'],
  hidesPeers: true,
  logLine: (line: string) => EVENTS.exec(line)?.[0] ?? null,
};

const encode = (...words: string[]) =>
  `*${words.length}\r\n${words.map((one) => `$${Buffer.byteLength(one)}\r\n${one}\r\n`).join('')}`;

/** A setting without a value is left out. */
const fileOf = (settings: Readonly<Record<string, string | number | null>>) =>
  Object.entries({ 'protected-mode': 'no', dir: '/data', ...settings })
    .flatMap(([name, value]) => (value === null ? [] : `${name} ${value}\n`))
    .join('');

const quoted = (text: string | null) => (text === null ? null : JSON.stringify(text));

export const redisServer: Server<z.output<typeof redisOptions>> = {
  ...installed,
  options: redisOptions,
  start({ host, hosts: [first = host, ...replicas], addressOf, options }) {
    const { port, password, append_only: sync, replica_of: given } = options;
    const primary = given ? parseAddress(given) : host === first ? null : { host: first, port };
    const file = fileOf({
      port,
      databases: options.databases,
      requirepass: quoted(password),
      masterauth: quoted(password),
      appendonly: sync === 'no' ? 'no' : 'yes',
      appendfsync: sync === 'no' ? null : sync,
      save: options.save || '""',
      replicaof: primary && `${addressOf(primary.host)} ${primary.port}`,
      'replica-priority': options.replica_priority,
      'min-replicas-to-write': options.min_replicas_to_write,
      'min-replicas-max-lag': options.min_replicas_max_lag,
      'repl-timeout': options.repl_timeout,
      'repl-ping-replica-period': options.repl_ping_replica_period,
      // The default of 5 s is half of a run.
      'repl-diskless-sync-delay': 0,
      timeout: options.timeout,
    });
    const send = (password === null ? '' : encode('AUTH', password)) + encode('INFO');
    const online = `(?:[^]*state=online){${replicas.length}}`;
    const state = primary === null ? `role:master${online}` : 'master_link_status:up';
    const expect = new RegExp(`\nloading:0[^]*${state}`);
    return { args: [CONFIG], files: { [CONFIG]: file }, ready: [{ port, send, expect }] };
  },
  view: (tools, { options }) => viewOf(tools, options.port, options.password),
};

export const sentinelServer: Server<SentinelSettings> = {
  ...installed,
  options: sentinelOptions,
  start({ hosts, addressOf, options }) {
    const { name, port, quorum } = options;
    const primary = parseAddress(options.primary);
    const needed = quorum ?? Math.floor(hosts.length / 2) + 1;
    const file = fileOf({
      port,
      [`sentinel monitor ${name}`]: `${addressOf(primary.host)} ${primary.port} ${needed}`,
      [`sentinel auth-pass ${name}`]: quoted(options.password),
      [`sentinel down-after-milliseconds ${name}`]: options.down_after_ms,
      [`sentinel failover-timeout ${name}`]: options.failover_timeout_ms,
    });
    const expect = new RegExp(`status=ok.*sentinels=${hosts.length}\\b`);
    return {
      args: [CONFIG, '--sentinel'],
      files: { [CONFIG]: file },
      // It asks the primary for its replicas at once, and then only every 10 s.
      after: [primary.host],
      ready: [{ port, send: encode('INFO', 'sentinel'), expect }],
    };
  },
  view: (tools, { options }) => viewOf(tools, options.port, null),
};

function viewOf({ connect, refuse }: ViewTools, port: number, password: string | null): object {
  const parsed = (bytes: Buffer) => parseReply(bytes.toString('latin1'));
  // All commands share one connection, so that SELECT stays in effect.
  let exchange: Exchange | undefined;
  return redisView(function command(words): unknown {
    if (exchange === undefined) {
      exchange = connect(port);
      if (password !== null) command(['AUTH', password]);
    }
    const reply = exchange(encode(...words), (bytes) => parsed(bytes) !== undefined);
    try {
      return asText(parsed(reply)?.reply ?? null);
    } catch (error) {
      return refuse((error as Error).message);
    }
  });
}
