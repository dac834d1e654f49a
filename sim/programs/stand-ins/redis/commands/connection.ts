/** Connection commands, such as AUTH, HELLO, SELECT and CLIENT. */
import type { Client } from '../client.ts';
import { integer, options, syntaxError } from '../arguments.ts';
import { other } from '../command.ts';
import type { Commands, Run, Server } from '../server.ts';
import { release, unpause } from '../execution.ts';
import { notSimulated, unknownSubcommand } from '../missing.ts';
import { errorReply, fields, nothing, ok, ReplyError, status, type Reply } from '../reply.ts';
import { version } from '../version.ts';
import { otherDatabase } from './keys.ts';
import { unsubscribeAll } from './subscriptions.ts';
import { forgetTransaction } from './transactions.ts';

const wrongPassword = 'WRONGPASS invalid username-password pair or user is disabled.';

function authenticate(server: Server, client: Client, user: string, password: string): void {
  const right =
    user === 'default' &&
    (server.settings.password === null || password === server.settings.password);
  if (!right) throw new ReplyError(wrongPassword);
  client.authenticated = true;
}

const auth: Run = ({ server, client }, ...words) => {
  if (words.length > 2) throw syntaxError();
  const [user, password] = words.length === 2 ? words : ['default', words[0]];
  if (words.length === 1 && server.settings.password === null) {
    throw new ReplyError(
      'ERR AUTH <password> called without any password configured for the default user. ' +
        'Are you sure your configuration is correct?',
    );
  }
  authenticate(server, client, user ?? '', password ?? '');
  return ok;
};

const hello: Run = ({ server, client }, wanted = String(client.version), ...rest) => {
  if (!/^-?\d+$/.test(wanted)) {
    throw new ReplyError('ERR Protocol version is not an integer or out of range');
  }
  if (wanted !== '2' && wanted !== '3')
    throw new ReplyError('NOPROTO unsupported protocol version');
  const given = options(rest, { AUTH: 2, SETNAME: 1 });
  if (given.AUTH !== undefined) {
    authenticate(server, client, given.AUTH[0] ?? '', given.AUTH[1] ?? '');
  }
  if (!client.authenticated) {
    throw new ReplyError(
      'NOAUTH HELLO must be called with the client already authenticated, otherwise the HELLO ' +
        '<proto> AUTH <user> <pass> option can be used to authenticate the client and select the ' +
        'RESP protocol version at the same time',
    );
  }
  if (given.SETNAME !== undefined) client.name = checkedName(given.SETNAME[0] ?? '');
  client.version = wanted === '3' ? 3 : 2;
  const role = server.replication.primary === undefined ? 'master' : 'replica';
  const mode = 'sentinel' in server.commands ? { mode: 'sentinel' } : { mode: 'standalone', role };
  const { id, version: proto } = client;
  return fields({ server: 'redis', version, proto, id, ...mode, modules: [] });
};

function checkedName(name: string): string {
  if (/^[!-~]*$/.test(name)) return name;
  throw new ReplyError('ERR Client names cannot contain spaces, newlines or special characters.');
}

function describe(server: Server, client: Client): string {
  const seconds = Math.max(0, Math.floor((server.now() - client.createdAt) / 1000));
  const flags = { normal: 'N', replica: 'S', master: 'M', pubsub: 'P' }[typeOf(client)];
  const idle = Math.max(0, Math.floor((server.now() - client.activeAt) / 1000));
  const queued = client.queue?.length ?? -1;
  return [
    `id=${client.id} addr=${client.address} laddr=127.0.0.1:${server.settings.port} fd=8`,
    `name=${client.name} age=${seconds} idle=${idle} flags=${flags} db=${client.database}`,
    `sub=${client.channels.size} psub=${client.patterns.size} ssub=${client.shardChannels.size}`,
    `multi=${queued} cmd=${client.lastCommand} user=default resp=${client.version}`,
  ].join(' ');
}

/** CLIENT KILL, by address or by filters that must all hold. */
const kill: Run = ({ server, client }, ...words) => {
  const all = [...server.clients.values()];
  if (words.length === 1) {
    const found = all.find(({ address }) => address === words[0]);
    if (found === undefined) throw new ReplyError('ERR No such client');
    server.drop(found);
    return ok;
  }
  const given = options(words, { ID: 1, ADDR: 1, LADDR: 1, TYPE: 1, USER: 1, SKIPME: 1 });
  if (given.LADDR !== undefined) throw notSimulated('CLIENT KILL LADDR');
  const [user = 'default'] = given.USER ?? [];
  if (user !== 'default') throw new ReplyError(`ERR No such user '${user}'`);
  const type = given.TYPE && typeNamed(given.TYPE[0] ?? '');
  const skipsMe = given.SKIPME?.[0]?.toLowerCase() !== 'no';
  const chosen = all.filter(
    (one) =>
      (given.ID === undefined || integer(given.ID[0] ?? '') === one.id) &&
      (given.ADDR === undefined || given.ADDR[0] === one.address) &&
      (type === undefined || type === typeOf(one)) &&
      !(skipsMe && one === client),
  );
  for (const one of chosen) server.drop(one);
  return chosen.length;
};

const typeOf = (client: Client) => (client.subscriptionCount > 0 ? 'pubsub' : client.kind);

function typeNamed(given: string): string {
  const type = given.toLowerCase().replace('slave', 'replica');
  if (['normal', 'master', 'replica', 'pubsub'].includes(type)) return type;
  throw new ReplyError(`ERR Unknown client type '${given}'`);
}

const list: Run = ({ server }, filter, ...values) => {
  let chosen = [...server.clients.values()];
  if (filter?.toUpperCase() === 'TYPE' && values.length === 1) {
    const type = typeNamed(values[0] ?? '');
    chosen = chosen.filter((one) => typeOf(one) === type);
  } else if (filter?.toUpperCase() === 'ID' && values.length > 0) {
    chosen = values.flatMap((id) => server.clients.get(integer(id, 'ERR Invalid client ID')) ?? []);
  } else if (filter !== undefined) throw syntaxError();
  return chosen.map((one) => `${describe(server, one)}\n`).join('');
};

const pause: Run = ({ server }, time = '', mode = 'ALL') => {
  const scope = mode.toLowerCase();
  if (scope !== 'all' && scope !== 'write') {
    throw new ReplyError('ERR CLIENT PAUSE mode must be WRITE or ALL');
  }
  const ms = integer(time, 'ERR timeout is not an integer or out of range');
  if (ms < 0) throw new ReplyError('ERR timeout is negative');
  server.pause.begin(scope, ms, () => unpause(server));
  return ok;
};

const unblock: Run = ({ server }, id = '', reason = 'TIMEOUT') => {
  const waiting = server.clients.get(integer(id));
  if (waiting?.blocked === undefined) return 0;
  const unblocked = errorReply('UNBLOCKED client unblocked via CLIENT UNBLOCK');
  const isError = reason.toUpperCase() === 'ERROR';
  release(server, waiting, isError ? unblocked : waiting.blocked.otherwise());
  return 1;
};

const reply: Run = ({ client }, mode = '') => {
  switch (mode.toUpperCase()) {
    case 'ON':
      client.replies = 'on';
      return ok;
    case 'OFF':
      client.replies = 'off';
      return nothing;
    case 'SKIP':
      if (client.replies === 'on') client.replies = 'skip';
      return nothing;
    default:
      throw syntaxError();
  }
};

const clientCommands: Readonly<Record<string, Run>> = {
  id: ({ client }) => client.id,
  getname: ({ client }) => client.name || null,
  setname: ({ client }, name = '') => {
    client.name = checkedName(name);
    return ok;
  },
  info: ({ server, client }) => `${describe(server, client)}\n`,
  list,
  kill,
  unblock,
  reply,
  pause,
  unpause({ server, mayBlock }) {
    // The postponed commands would run in the middle of the transaction.
    if (!mayBlock) throw notSimulated('CLIENT UNPAUSE in a transaction');
    unpause(server);
    return ok;
  },
  // There is no memory limit, so no client is ever evicted.
  'no-evict'(_call, mode = '') {
    if (!/^(?:on|off)$/i.test(mode)) throw syntaxError();
    return ok;
  },
  getredir: () => -1,
};

const client: Run = (call, subcommand, ...rest) => {
  const run = clientCommands[subcommand.toLowerCase()];
  if (run === undefined || !Object.hasOwn(clientCommands, subcommand.toLowerCase())) {
    throw unknownSubcommand('client', subcommand);
  }
  return run(call, ...rest);
};

const reset: Run = ({ server, client }): Reply => {
  forgetTransaction(server, client);
  unsubscribeAll(client);
  client.version = 2;
  client.database = 0;
  client.name = '';
  client.replies = 'on';
  client.authenticated = server.settings.password === null;
  return status('RESET');
};

export const connection: Commands = {
  ping: other(-1, ({ client }, ...words) => {
    if (words.length > 1) throw new ReplyError("ERR wrong number of arguments for 'ping' command");
    if (client.version === 2 && client.subscriptionCount > 0) return ['pong', words[0] ?? ''];
    return words[0] ?? status('PONG');
  }),
  echo: other(2, (_call, text) => text),
  auth: other(-2, auth),
  hello: other(-1, hello),
  select: other(2, ({ server, client }, index) => {
    client.database = otherDatabase({ server }, index).index;
    return ok;
  }),
  quit: other(-1, ({ server, client }) => {
    server.drop(client);
    return ok;
  }),
  reset: other(1, reset),
  client: other(-2, client, 'noscript'),
};
