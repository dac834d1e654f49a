/** Connects the standard input and output of programs to the network, one JSON message a line. */
import { NotSimulatedError } from '../../engine/index.ts';
import type { AnyMessage, AnyProtocol, Effects, NodeId, Request } from '../../engine/index.ts';
import { writeToInput, type ProgramState } from '../cluster/index.ts';
import { maelstromServices, serversOf, type MaelstromConfig } from '../../scenario/index.ts';
import { describeLine, shortened } from './format.ts';
import { checkedReply, envelopeOf, forService, fromService, replyOf, withId } from './messages.ts';
import { topologyOf } from './topology.ts';

/** A message between nodes. The line stays as it was written: its `src` may be a client's. */
type Message = AnyMessage & { readonly line?: string };
type Actions = Effects<Message, string>;

export interface NodeState extends ProgramState {
  stdio?: {
    /** The setup request that the node has yet to receive or confirm. Clients wait for `ready`. */
    phase: 'init' | 'topology is due' | 'topology' | 'ready';
    requests: string[];
    /** Output after the last line break. */
    rest: string;
    /** The error message for a malformed line, or null. */
    malformed: string | null;
  };
}

/** The client that sets nodes up. Its messages do not cross the network. */
const SETUP = 'c0';
const topologyReply = replyOf();

/** Errors of the simulated Node.js that are no bug in the node, each with its cause and remedy. */
const UNSUPPORTED: readonly (readonly [RegExp, string, string])[] = [
  [
    /EBADF|\/dev\/(?:stdin|fd\/0)/,
    'reads its input in a way that Schism does not simulate',
    'use process.stdin of Node.js',
  ],
  [
    /\b(?:Deno|Bun) is not defined|Cannot find \w+ '(?:https?:|jsr:|npm:|bun[:'])/,
    'is written for Deno or Bun',
    'install that runtime, and name it in the #! line of the file',
  ],
];

function checkSupported({ ended }: NodeState, node: NodeId): void {
  const [error = ''] = ended?.error?.split('\n') ?? [];
  const [, cause, remedy] = UNSUPPORTED.find(([pattern]) => pattern.test(error)) ?? [];
  if (cause !== undefined) throw new NotSimulatedError(`${node} ${cause} (${error}): ${remedy}`);
}

const stdioOf = (state: NodeState) =>
  (state.stdio ??= { phase: 'init', requests: [], rest: '', malformed: null });

/** `base` runs the programs, whose output goes to `readOutput`. */
export function maelstromProtocol(base: AnyProtocol, config: MaelstromConfig): AnyProtocol {
  const servers = serversOf(config);
  const topology = config.workload === 'broadcast' ? topologyOf(config) : null;
  const lineOf = (src: string, dest: string, body: object) => JSON.stringify({ src, dest, body });
  function write(state: NodeState, line: string, effects: Actions): void {
    const { self, nodes } = effects;
    const id = state.life.version * nodes.length + nodes.indexOf(self);
    const text = maelstromServices.includes(self) ? forService(line) : withId(line, id);
    writeToInput(state, `${text}\n`, effects);
  }

  /** Writes the requests that waited for a setup reply. This cannot happen while output is read. */
  function catchUp(state: NodeState, effects: Actions): void {
    const stdio = stdioOf(state);
    if (stdio.phase === 'init') checkSupported(state, effects.self);
    if (stdio.phase === 'topology is due') {
      const isSent = topology !== null && servers.includes(effects.self);
      stdio.phase = isSent ? 'topology' : 'ready';
      const body = { type: 'topology', topology, msg_id: 2 };
      if (isSent) write(state, lineOf(SETUP, effects.self, body), effects);
    }
    if (stdio.phase !== 'ready') return;
    for (const line of stdio.requests.splice(0)) write(state, line, effects);
  }

  function onMessage(state: NodeState, from: NodeId, message: Message, effects: Actions): void {
    if (message.line === undefined) base.onMessage[message.type]?.(state, from, message, effects);
    else write(state, message.line, effects);
    catchUp(state, effects);
  }

  const protocol = {
    ...base,
    start(durable: object | null, options: unknown, given: Actions): NodeState {
      const effects = launchedEarlier(given, servers);
      const state = base.start(durable, options, effects) as NodeState;
      const body = { type: 'init', node_id: effects.self, node_ids: servers, msg_id: 1 };
      write(state, lineOf(SETUP, effects.self, body), effects);
      catchUp(state, effects);
      return state;
    },
    onMessage: new Proxy({}, { get: () => onMessage }),
    onTimer: {
      ...base.onTimer,
      wake(state: NodeState, effects: Actions, key: string): void {
        base.onTimer['wake']?.(state, effects, key);
        catchUp(state, effects);
      },
    },
    onPersisted(state: NodeState, token: number, effects: Actions): void {
      base.onPersisted?.(state, token, effects);
      catchUp(state, effects);
    },
    onRequest(state: NodeState, { client, sequence, command }: Request, effects: Actions): void {
      stdioOf(state).requests.push(lineOf(client, effects.self, { ...command, msg_id: sequence }));
      catchUp(state, effects);
    },
    describe: (message: Message) =>
      message.line === undefined ? (base.describe?.(message) ?? '') : describeLine(message.line),
  };
  return protocol as unknown as AnyProtocol;
}

/** Not a whole number, so that the times differ in their microseconds too. */
const LAUNCH_GAP_MS = 1.237;

/**
 * Real nodes never start at the same instant, and many seed their generators with the time. So
 * while it starts, each node reads a different time before the run.
 */
function launchedEarlier(effects: Actions, servers: readonly string[]): Actions {
  const earlierMs = effects.incarnation ? 0 : LAUNCH_GAP_MS * (servers.indexOf(effects.self) + 1);
  return new Proxy(effects, {
    get(target, key): unknown {
      if (key === 'now') return () => target.now() - earlierMs;
      const value: unknown = Reflect.get(target, key);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/** Sends each complete line that a node has written. */
export function readOutput(state: NodeState, text: string, effects: Actions): void {
  const stdio = stdioOf(state);
  const lines = (stdio.rest + text).split('\n');
  stdio.rest = lines.pop() ?? '';
  for (const line of lines) {
    const isService = maelstromServices.includes(effects.self);
    stdio.malformed ??= route(state, isService ? fromService(line) : line, effects);
  }
}

/** Sends the message in a line. Returns an error message, or null. */
function route(state: NodeState, line: string, effects: Actions): string | null {
  const refused = (why: string) => (line.trim() === '' ? why : `${why}: ${shortened(line, 200)}`);
  const message = envelopeOf(line);
  if (typeof message === 'string') return refused(message);
  const { src, dest, body } = message;
  const { type, in_reply_to: asked } = body;
  const isKnown = (id: string) =>
    /^c\d+$/.test(id) || effects.nodes.includes(id) || maelstromServices.includes(id);
  if (!isKnown(src)) return refused('has a "src" that does not exist (init tells a node its id)');
  if (!isKnown(dest)) return refused('has a "dest" that does not exist');
  if (dest === SETUP) {
    const stdio = stdioOf(state);
    if (stdio.phase === 'init' && type === 'init_ok' && asked === 1)
      stdio.phase = 'topology is due';
    if (stdio.phase !== 'topology' || type !== 'topology_ok' || asked !== 2) return null;
    const checked = checkedReply(body, 'topology', topologyReply);
    if (typeof checked === 'string') return checked;
    stdio.phase = 'ready';
  } else if (effects.nodes.includes(dest)) {
    // The type becomes a word in the names of events.
    const name = typeof type === 'string' ? type.replaceAll(/[^\w.-]/g, '_').slice(0, 40) : '';
    effects.send(dest, { type: name || 'message', line });
  } else {
    const sequence = Number.isSafeInteger(asked) ? (asked as number) : 0;
    effects.respond({ client: dest, sequence }, { type: 'ok', value: body });
  }
  return null;
}
