/** Code as users write it. It imports only the package, and follows only what the manual says. */

export const BEHAVIOURS = [
  'right',
  'wrong',
  'wrong behind an early warning',
  'never making progress',
  'never exercised',
  'throwing',
] as const;
export type Behaviour = (typeof BEHAVIOURS)[number];

const RAFT_RULES: Record<Behaviour, string> = {
  right: '',
  wrong: 'isUpToDate: () => true',
  // With such timeouts, two servers are candidates at once even on a healthy network.
  'wrong behind an early warning': 'voteIsFree: () => true, electionTimeout: () => [150, 152]',
  'never making progress': 'voteIsFree: () => false',
  'never exercised': '',
  throwing: "addVote() { throw new Error('no votes'); }",
};

export const raft = (behaviour: Behaviour): string => `
import { paperRules, raft } from 'schism/protocols/raft';

export const protocol = raft({ ...paperRules, ${RAFT_RULES[behaviour]} });
`;

/** A right Raft of the user's own, which observes these fields of its state. */
export const smallRaft = (fields: string): string => `
import { fresh, onMessage, onTimeout } from './small-raft.mjs';

function step(effects, handle) {
  const outbox = [];
  handle({
    self: effects.self,
    nodes: effects.nodes,
    send: (to, message) => outbox.push([to, structuredClone(message)]),
    wait: (least, most) => effects.setTimer('timeout', least, most),
  });
  effects.persist();
  for (const [to, message] of outbox) effects.send(to, message);
}
const receive = (state, from, message, effects) =>
  step(effects, (host) => onMessage(state, from, structuredClone(message), host));

export const protocol = {
  name: 'small',
  durable: ['term', 'votedFor', 'log'],
  start(durable, _options, effects) {
    effects.setTimer('timeout', 150, 250);
    return { ...fresh(), ...durable };
  },
  onTimer: { timeout: (state, effects) => step(effects, (host) => onTimeout(state, host)) },
  onMessage: { Ask: receive, Vote: receive, Append: receive, Appended: receive },
  onRequest() {},
  observe: ({ ${fields} }) => ({ ${fields} }),
};
`;

/** Each node sells its own three tickets. Only the invariant about refunds sets `judged`. */
export const tickets = (behaviour: Behaviour): string => `
const behaviour = '${behaviour}';

export const protocol = {
  name: 'tickets',
  paper: 'none',
  durable: [],
  start(_durable, _options, effects) {
    effects.setTimer('sell', 200, 400);
    return { sold: 0, left: 3, refunded: 0 };
  },
  onTimer: {
    sell(state, effects) {
      effects.setTimer('sell', 200, 400);
      if (behaviour === 'throwing') throw new Error('no printer');
      if (behaviour === 'never making progress') return;
      if (state.left === 0 && behaviour !== 'wrong') return;
      state.sold++;
      if (behaviour !== 'wrong behind an early warning') state.left--;
    },
  },
  onMessage: {},
  onRequest() {},
  observe: () => (
    { role: 'seller', epoch: 0, leads: false, leader: null, decided: 0, applied: 0, log: null }
  ),
};
${TICKET_INVARIANTS}`;

export const ticketsClass = (behaviour: Behaviour): string => `
const behaviour = '${behaviour}';

class Seller {
  sold = 0;
  left = 3;
  refunded = 0;

  async run() {
    for (;;) {
      await new Promise((resume) => setTimeout(resume, 200 + 200 * Math.random()));
      if (behaviour === 'throwing') throw new Error('no printer');
      if (behaviour === 'never making progress') continue;
      if (this.left === 0 && behaviour !== 'wrong') return;
      this.sold++;
      if (behaviour !== 'wrong behind an early warning') this.left--;
    }
  }
}

export default () => {
  const seller = new Seller();
  seller.run();
  return { receive() {}, observe: () => seller };
};
${TICKET_INVARIANTS}`;

const TICKET_INVARIANTS = `
function invariant(name, holds, fields, monitorFields) {
  const monitor = {
    afterEvent(world, node) {
      const { state } = world.nodes[node];
      return state === null || holds(state, world) ? null : { message: 'not ' + name, facts: [] };
    },
    fork: () => monitor,
    ...monitorFields,
  };
  return { id: 'tickets/' + name, title: name, source: 'none', create: () => monitor, ...fields };
}

const isDue = ({ faultsPending, now, lastFaultAt }) => !faultsPending && now - lastFaultAt > 1e6;

export const invariants = [
  invariant('limited', ({ sold }) => sold <= 3),
  invariant('counted', ({ sold, left }) => sold + left === 3, { isEarlyWarning: true }),
  invariant('selling', ({ sold }, world) => sold > 0 || !isDue(world), { kind: 'eventually' }),
];
if (behaviour === 'never exercised') {
  invariants.push(invariant('refunded', ({ refunded }) => refunded <= 3, {}, { judged: false }));
}
`;

/** A register behind HTTP, which keeps its value in a file. */
export const store = (behaviour: Behaviour): string => `
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { observe } from 'schism/observe';

const behaviour = '${behaviour}';
observe({ unsaved: false });

createServer((request, response) => {
  if (behaviour === 'throwing') throw new Error('no disk');
  if (behaviour === 'never making progress') return response.writeHead(503).end();
  if (request.method === 'GET') return response.end(existsSync('x') ? readFileSync('x') : 'none');
  if (behaviour === 'wrong behind an early warning') observe({ unsaved: true });
  else if (behaviour !== 'wrong') {
    writeFileSync('next', request.url.slice(1));
    renameSync('next', 'x');
  }
  response.end();
}).listen(80);
`;

export const storeClient = (behaviour: Behaviour): string => `
import { operation } from 'schism/observe';

const behaviour = '${behaviour}';

export default async function ({ unique }) {
  const value = 'v' + unique();
  const put = () => fetch('http://db/' + value, { method: 'PUT' });
  await operation('write', 'x', value, put);
  if (behaviour !== 'never exercised') await operation('read', 'x', () => fetch('http://db/'));
  await new Promise((done) => setTimeout(done, 300));
}
`;

export const service = (behaviour: Behaviour): string => `
const behaviour = '${behaviour}';

const server = require('node:http').createServer((request, response) => {
  if (behaviour === 'never making progress') return response.writeHead(500).end();
  if (request.url === '/health') return response.end();
  if (behaviour === 'never exercised') return response.writeHead(401).end();
  if (request.url === '/b' && behaviour === 'throwing') throw new Error('no b');
  if (request.url === '/b' && behaviour === 'wrong') return;
  const isKnown = ['/a', '/b'].includes(request.url);
  response.writeHead(isKnown ? 200 : 404).end();
});
server.listen(80);
process.on('SIGTERM', () => setTimeout(() => server.close(), 5000));
`;

/** The node that is never exercised reports the state of a Raft that takes no part in echoes. */
export const echoNode = (behaviour: Behaviour): string => `
const behaviour = '${behaviour}';

if (behaviour === 'never exercised') {
  console.error('schism: {"role":"follower","term":0,"commitIndex":0,"log":[]}');
}
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const reply = { type: body.type + '_ok', in_reply_to: body.msg_id };
  if (body.type === 'echo') {
    if (behaviour === 'throwing') throw new Error('no echo');
    if (behaviour === 'never making progress') return;
    reply.echo = behaviour === 'wrong' ? 'other' : body.echo;
  }
  console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
});
`;
