/** One small scenario for each kind of node, and the files that they and the probes name. */
import { pathToFileURL } from 'node:url';
import type { KindOfNodes } from '../../../sim/scenario/key-uses.ts';

const zod = pathToFileURL('node_modules/zod/index.js').href;

/** What every program does beside its work: it uses the disk and UDP. */
const CHORES = `
  const fs = require('node:fs');
  const { isRemoved } = require('schism/observe');
  const socket = require('node:dgram').createSocket('udp4').on('error', () => {});
  socket.bind(9);
  const isKept = fs.existsSync('mark');
  fs.writeFileSync('mark', '1');
  const store = (_, fd) => fs.write(fd, '1', () => fs.fsync(fd, () => {}));
  setTimeout(() => fs.open('log', 'w', store), 200);
  setTimeout(() => {
    if (isRemoved('ping')) return;
    for (const byte of [1, 2, 3]) socket.send(Buffer.from([0, byte]), 9, PEER);
  }, isKept ? 20 : 50);`;

export const HAS_RUN = 'this file has run';

export const files = {
  'module.mjs': `
    import { z } from '${zod}';
    const protocol = (delay) => ({
      name: 'store',
      durable: ['value'],
      start(durable, { extra = 0 }, effects) {
        const ms = delay + extra + (durable?.value ?? 0);
        effects.setTimer('ping', ms, ms);
        return { value: null };
      },
      onTimer: {
        ping(_, effects) {
          const { nodes } = effects;
          for (const to of [...nodes, ...nodes]) effects.send(to, { type: 'Ping' });
        },
      },
      onMessage: { Ping: (_, from, message, effects) => void effects.persist() },
      onRequest: (_, request, effects) => effects.respond(request, { type: 'ok', value: null }),
      observe: () => ({ log: null }),
    });
    const monitor = { afterEvent: () => null, fork: () => monitor };
    export const entry = {
      create: (mutants) => protocol(50 + mutants.length),
      optionsSchema: z.object({ extra: z.number().optional() }),
      options: (written) => written,
      consistency: 'nothing',
      invariants: [{ id: 'store/fine', title: 'fine', create: () => monitor }],
      mutants: [{ id: 'late', minNodes: 1, needs: [], violates: [] }],
      initialDurable: ({ term }) => ({ value: term }),
    };`,
  'class.mjs': `
    export const defaultOptions = { extra: 0 };
    export const invariants = { fine: () => true };
    export default (host) => {
      setTimeout(() => {
        for (const to of [...host.peers, ...host.peers]) host.send(to, { type: 'Ping' });
      }, 50 + host.options.extra);
      return {
        receive: () => [1, 2, 3].forEach((value) => host.disk.writeSync(value)),
        submit: () => null,
        observe: () => ({ fine: true }),
      };
    };`,
  'app.cjs': `const PEER = 'app-1'; ${CHORES}
    const elements = [];
    require('node:http').createServer(({ url }, response) => {
      if (url !== '/') elements.push(Number(url.slice(1)));
      response.end(JSON.stringify(elements));
    }).listen(80);`,
  'echo.cjs': `const PEER = 'n0'; ${CHORES}
    require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
      const { src, dest, body } = JSON.parse(line);
      const reply = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: body.echo };
      console.log(JSON.stringify({ src: dest, dest: src, body: reply }));
    });`,
  'adapter.mjs': `
    export default (host) => {
      const ask = async (path) => (await fetch('http://' + host + '/' + path)).json();
      return { add: async ({ element }) => void (await ask(element)), read: () => ask('') };
    };`,
  'client.mjs': "export default async () => (await fetch('http://app-1/')).text();",
  'throws.cjs': `throw new Error('${HAS_RUN}');`,
  'compose.yaml': `services:
    app: { image: node, environment: { A: '1' } }
    cache: { image: redis }`,
  'machine.mjs': `
    export const initial = { count: 0 };
    export const apply = (state) => ++state.count;
    export const operation = () => ({ type: 'count' });`,
  'false.mjs': 'export const never = () => false;',
  'describe.mjs': "export const describe = () => 'Described';",
};

const protocol = (name: string): object => ({ protocol: name, cluster_config: { nodes: 3 } });
const programs = { app: { run: './app.cjs', count: 3 } };
const requests = [{ at: '100ms', client: 1, body: { type: 'read' } }];

export const scenarios: Readonly<Record<KindOfNodes, object>> = {
  'built-in': protocol('raft'),
  module: protocol('./module.mjs'),
  class: protocol('./class.mjs'),
  compiled: { ...protocol('./backup.wasm'), workload: { clients: 2 } },
  programs: { programs, machine: 'mild' },
  adapter: {
    programs,
    machine: 'mild',
    quiet: '100ms',
    recovery_time: '1s',
    workload: { kind: 'set', adapter: './adapter.mjs', clients: 1, requests },
  },
  maelstrom: {
    machine: 'mild',
    maelstrom: {
      workload: 'echo',
      bin: './echo.cjs',
      node_count: 3,
      time_limit: '300ms',
      rate: 20,
    },
  },
};
