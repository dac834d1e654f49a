/** Bugs in long-lived connections: handshakes, reconnects and framing. */
import { redis } from 'schism/stand-ins';
import { numberAt, pairsIn } from '../pair.ts';

const pair = pairsIn('connections');

export const connections = [
  pair({
    name: 'hang-after-reconnect',
    cause: 'A second reset during the handshake finds the reconnect flag set, so nothing retries.',
    programs: { server: {}, client: {} },
    faults: { break: true },
    eventually: { 'the client is logged in': ({ client }) => client.some(({ ready }) => ready) },
  }),
  pair({
    name: 'half-open',
    cause: 'The server loses power, and a client that only reads never notices.',
    programs: { feed: {}, client: {} },
    faults: { crash: ['feed'], kill: ['feed'] },
    eventually: { 'prices arrive': ({ client }) => client.some(({ receiving }) => receiving) },
  }),
  pair({
    name: 'stale-buffer',
    cause: 'Half a record from a closed connection stays in the buffer of the next connection.',
    programs: { server: {}, client: {} },
    faults: { break: true, kill: ['server'] },
    always: {
      'records are well formed': ({ client }) =>
        client.every(({ record }) => typeof record !== 'string' || /^price=\d+$/.test(record)),
    },
  }),
  pair({
    name: 'reply-after-timeout',
    cause: 'The connection is reused after a timeout, so the late reply answers the next request.',
    programs: { server: {}, client: {} },
    faults: { pause: ['server'], delay: true },
    always: {
      'a reply belongs to its request': ({ client }) =>
        client.every(({ asked, reply }) => asked === reply),
    },
  }),
  pair({
    name: 'list-then-watch',
    cause: 'A change between the snapshot and the start of the watch is never delivered.',
    programs: { server: {}, client: {} },
    faults: { break: true },
    always: {
      'no change is missed': ({ client }) => client.every(({ expected, got }) => expected === got),
    },
  }),
  pair({
    name: 'keep-alive-race',
    cause: 'A request is sent on an idle connection just as the proxy closes it.',
    programs: { proxy: {}, client: {} },
    faults: { delay: true },
    always: {
      'no request fails': ({ client }) => client.every(({ result = 'ok' }) => result === 'ok'),
    },
    duration: '1m',
  }),
  pair({
    name: 'missed-publish',
    cause: 'A message is published while the subscriber reconnects, and it does not catch up.',
    programs: { redis: { run: redis() }, admin: {}, gateway: {} },
    faults: { break: ['gateway'] },
    eventually: {
      'the gateway knows all five revocations': ({ gateway }) => numberAt(gateway, 'revoked') === 5,
    },
    duration: '15s',
  }),
  pair({
    name: 'split-character',
    cause: 'A chunk of the body ends inside a character, and each chunk is decoded by itself.',
    programs: { server: {}, client: {} },
    faults: {},
    always: {
      'the name is stored as sent': ({ server }) =>
        server.every(({ name = 'Zoë' }) => name === 'Zoë'),
    },
  }),
  pair({
    name: 'forgotten-connection',
    cause: 'A firewall drops the connection, and keep-alive does not probe while data is unsent.',
    programs: { server: {}, client: {} },
    faults: { blackhole: true },
    eventually: { 'the client is served': ({ client }) => client.some(({ served }) => served) },
    duration: '40s',
  }),
  pair({
    name: 'cached-address',
    cause: 'The server restarts at a new address, and the client never looks it up again.',
    programs: { server: {}, client: {} },
    faults: { 'new-address': ['server'], dns: ['client'] },
    eventually: { 'the client is served': ({ client }) => client.some(({ served }) => served) },
  }),
  pair({
    name: 'retry-only-refused',
    cause: 'A port that accepts and closes, or a failed lookup, is not among the retried errors.',
    programs: { feed: {}, client: {} },
    faults: { kill: ['feed'], dns: ['client'] },
    eventually: {
      'the client is subscribed': ({ client }) => client.some(({ subscribed }) => subscribed),
    },
  }),
];
