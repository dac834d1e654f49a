/** The commands of Redis 7.0 and its modules that the stand-in lacks. */
import { unsupported } from '../unsupported.ts';
import { ReplyError } from './reply.ts';

const commands = new Set(
  [
    'acl asking bgrewriteaof bitfield bitfield_ro cluster debug dump failover fcall fcall_ro',
    'function latency lcs lolwut memory migrate monitor readonly readwrite restore',
    'restore-asking shutdown slowlog sync pfadd pfcount pfdebug pfmerge pfselftest geoadd geodist',
    'geohash geopos georadius georadius_ro georadiusbymember georadiusbymember_ro geosearch',
    'geosearchstore',
  ].flatMap((line) => line.split(' ')),
);
const modules = /^(?:json|ft|ts|bf|cf|cms|topk|tdigest)\./;

/** The missing subcommands. HELP is also missing from every command. */
const subcommands: Readonly<Record<string, string>> = {
  client: 'caching tracking trackinginfo',
  command: 'docs getkeys getkeysandflags',
  module: 'load loadex unload',
  object: 'idletime',
  script: 'debug',
  sentinel:
    'config debug flushconfig info-cache monitor pending-scripts remove reset set simulate-failure',
};

/** Replying "unknown command" would blame the client for a gap in the stand-in. */
export const notSimulated = (what: string): ReplyError =>
  new ReplyError(`ERR ${unsupported(what)}`);

export function refuseIfMissing(name: string): void {
  if (commands.has(name) || modules.test(name)) {
    throw notSimulated(`the Redis command ${name.toUpperCase()}`);
  }
}

/** The error for a subcommand that the stand-in does not have. */
export function unknownSubcommand(command: string, given: string): ReplyError {
  const missing = ['help', ...(subcommands[command]?.split(' ') ?? [])];
  const name = command.toUpperCase();
  return missing.includes(given.toLowerCase())
    ? notSimulated(`the Redis command ${name} ${given.toUpperCase()}`)
    : new ReplyError(`ERR unknown subcommand '${given}'. Try ${name} HELP.`);
}
