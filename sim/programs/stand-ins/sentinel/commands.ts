/** The commands of a Sentinel. */
import { integer } from '../redis/arguments.ts';
import { other } from '../redis/command.ts';
import { connection } from '../redis/commands/connection.ts';
import { serverCommands } from '../redis/commands/server.ts';
import { subscriptions } from '../redis/commands/subscriptions.ts';
import { unknownSubcommand } from '../redis/missing.ts';
import { fields, noArray, ok, ReplyError, status, type Reply } from '../redis/reply.ts';
import type { Command, Commands, Run } from '../redis/server.ts';
import { formatAddress } from '../redis/settings.ts';
import { version } from '../redis/version.ts';
import { priorityOf, type Failover } from './failover.ts';
import type { Group } from './group.ts';
import { HELLO_CHANNEL, type Instance } from './instance.ts';

function describe(group: Group, failover: Failover, one: Instance): Reply {
  const isPrimary = one === group.primary;
  const flags = {
    s_down: one.isDown,
    o_down: isPrimary && group.isPrimaryDown,
    [isPrimary ? 'master' : one.isSentinel ? 'sentinel' : 'slave']: true,
    disconnected: !one.isConnected,
    failover_in_progress: isPrimary && failover.isRunning,
  };
  const all = {
    name: isPrimary ? group.settings.name : one.isSentinel ? one.id : formatAddress(one),
    ip: one.host,
    port: one.port,
    runid: one.id,
    flags: Object.entries(flags)
      .flatMap(([flag, isSet]) => (isSet ? [flag] : []))
      .join(),
    'last-ok-ping-reply': group.now - one.repliedAt,
    'down-after-milliseconds': group.settings.down_after_ms,
    ...(isPrimary ? aboutPrimary(group) : one.isSentinel ? aboutSentinel(one) : aboutReplica(one)),
  };
  return fields(Object.fromEntries(Object.entries(all).map(([name, value]) => [name, `${value}`])));
}

const aboutPrimary = (group: Group) => ({
  'role-reported': group.primary.role ?? 'master',
  'config-epoch': group.configEpoch,
  'num-slaves': group.replicas.length,
  'num-other-sentinels': group.sentinels.length,
  quorum: group.quorum,
  'failover-timeout': group.settings.failover_timeout_ms,
});

const aboutSentinel = ({ vote }: Instance) => ({
  'voted-leader': vote?.id ?? '?',
  'voted-leader-epoch': vote?.epoch ?? 0,
});

const aboutReplica = (one: Instance) => ({
  'role-reported': one.role ?? 'slave',
  'master-link-status': one.info.get('master_link_status') === 'up' ? 'ok' : 'err',
  'master-host': one.info.get('master_host') ?? '?',
  'master-port': one.info.get('master_port') ?? 0,
  'slave-priority': priorityOf(one),
  'slave-repl-offset': one.info.get('slave_repl_offset') ?? 0,
});

function checkQuorum({ sentinels, quorum, majority }: Group): Reply {
  const count = 1 + sentinels.filter(({ isDown }) => !isDown).length;
  const usable = `${count} usable Sentinels.`;
  if (count >= Math.max(quorum, majority)) {
    return status(`OK ${usable} Quorum and failover authorization can be reached`);
  }
  throw new ReplyError(`NOQUORUM ${usable} Not enough available Sentinels to reach the quorum`);
}

function forceFailover(failover: Failover): Reply {
  if (failover.isRunning) throw new ReplyError('INPROG Failover already in progress');
  if (failover.bestReplica() === undefined) {
    throw new ReplyError('NOGOODSLAVE No suitable replica to promote');
  }
  failover.start(true);
  return ok;
}

/** For each subcommand: its number of arguments, and its handler. */
type Subcommands = Record<string, readonly [number, (...words: string[]) => Reply]>;

function subcommandsOf(group: Group, failover: Failover): Subcommands {
  const show = (one: Instance) => describe(group, failover, one);
  const named = (reply: () => Reply): Subcommands[string] => [
    1,
    (name) => {
      if (name !== group.settings.name) throw new ReplyError('ERR No such master with that name');
      return reply();
    },
  ];
  const address = (name: string): Reply =>
    name === group.settings.name ? [group.primary.host, String(group.primary.port)] : noArray;
  const isPrimaryDown = (host: string, port: string, epoch: string, id: string): Reply => {
    const asked = integer(epoch);
    if (!group.primary.isAt({ host, port: integer(port) })) return [0, '*', 0];
    if (id !== '*') failover.vote(id, asked);
    const vote = id === '*' ? undefined : group.vote;
    return [Number(group.primary.isDown), vote?.id ?? '*', vote?.epoch ?? 0];
  };
  return {
    ckquorum: named(() => checkQuorum(group)),
    failover: named(() => forceFailover(failover)),
    'get-master-addr-by-name': [1, address],
    'is-master-down-by-addr': [4, isPrimaryDown],
    master: named(() => show(group.primary)),
    masters: [0, () => [show(group.primary)]],
    myid: [0, () => group.id],
    replicas: named(() => group.replicas.map(show)),
    sentinels: named(() => group.sentinels.map(show)),
    slaves: named(() => group.replicas.map(show)),
  };
}

function information(group: Group): Reply {
  const { id, settings, primary, replicas, sentinels, isPrimaryDown } = group;
  const state = isPrimaryDown ? 'odown' : primary.isDown ? 'sdown' : 'ok';
  const lines = [
    ['# Server', `redis_version:${version}`, 'redis_mode:sentinel', `run_id:${id}`],
    [`tcp_port:${settings.port}`, '', '# Sentinel', 'sentinel_masters:1', 'sentinel_tilt:0'],
    `master0:name=${settings.name},status=${state},address=${formatAddress(primary)},` +
      `slaves=${replicas.length},sentinels=${sentinels.length + 1}`,
    '',
  ];
  return { kind: 'verbatim', text: lines.flat().join('\r\n') };
}

const ofRedis: Commands = { ...connection, ...serverCommands, ...subscriptions };
const shared = 'ping auth hello quit client command subscribe unsubscribe psubscribe punsubscribe';

export function commandsOf(group: Group, failover: Failover): Commands {
  const subcommands = new Map(Object.entries(subcommandsOf(group, failover)));
  const sentinel: Run = (_call, subcommand, ...words) => {
    const name = subcommand.toLowerCase();
    const [count, run] = subcommands.get(name) ?? [];
    if (run === undefined) throw unknownSubcommand('sentinel', subcommand);
    if (words.length === count) return run(...words);
    throw new ReplyError(`ERR wrong number of arguments for 'sentinel|${name}' command`);
  };
  const publish: Run = (_call, channel, message) => {
    if (channel !== HELLO_CHANNEL) {
      throw new ReplyError('ERR Only HELLO messages are accepted by Sentinel instances.');
    }
    group.onHello(message);
    return 1;
  };
  return {
    ...Object.fromEntries(shared.split(' ').map((name) => [name, ofRedis[name] as Command])),
    sentinel: other(-2, sentinel),
    publish: other(3, publish),
    role: other(1, () => ['sentinel', [group.settings.name]]),
    info: other(-1, () => information(group)),
  };
}
