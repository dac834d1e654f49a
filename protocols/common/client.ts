/**
 * The simulated client. It sends to the node it believes is the leader (or to any node in a
 * leaderless protocol), follows redirects, retries according to retry_config, and reports each
 * operation as ok, fail or info (outcome unknown).
 */
import { merged } from '../../sim/engine/index.ts';
import type {
  ClientEffects,
  ClientProtocol,
  NodeId,
  Request,
  Response,
} from '../../sim/engine/index.ts';
import { isRetried, retryDelayMs, type RetryConfig } from './retry.ts';

/** A type alias, not an interface, so that it type-checks as plain data. */
export type ClientOptions = {
  /** How long a client waits for the answer to one attempt. */
  readonly requestTimeoutMs: number;
  readonly retry: RetryConfig;
  /**
   * Whether the network may duplicate requests. If so, a rejection does not prove that the request
   * never takes effect, because the node may accept the second copy.
   */
  readonly requestsMayDuplicate: boolean;
  /** How long a client avoids a node that does not answer. Default: it avoids none. */
  readonly avoidMs?: number;
};

/** How a client picks a node. This differs between leader-based and leaderless protocols. */
export interface ClientPolicy {
  /** Whether a new operation goes to the node where the last one succeeded, or to a random node. */
  readonly begins: 'where it succeeded' | 'anywhere';
  /** Whether a retry of this request may go to a different node than the previous attempt. */
  mayMove(request: Request): boolean;
}

/** Error codes that guarantee that the node did not and will not execute the attempt. */
const refusals: readonly string[] = [
  'LEADER_NOT_FOUND',
  'NETWORK_PARTITION_HEALING',
  'INVALID_TERM',
  'PERMANENT_FAILURE',
];

/** Error codes that say that this node cannot serve now. Another one may. */
const errorsOfNode: readonly string[] = [
  'LEADER_NOT_FOUND',
  'NETWORK_PARTITION_HEALING',
  'QUORUM_UNREACHABLE',
  'TIMEOUT',
];

/** Error codes that are the result of the request, whichever node sends them. */
const errorsOfRequest: readonly string[] = ['PERMANENT_FAILURE', 'DUPLICATE_REQUEST'];

/** One timeout may be a lost message, so a request that cannot move is sent once more. */
const ATTEMPTS_BEFORE_LEAVING = 2;

/** A node may fail a client this often in the same way, as while it hands its leadership over. */
const HARMLESS_REPEATS = 2;

export type ClientState = {
  readonly options: ClientOptions;
  /** The index of the node that received the latest attempt: the presumed leader. */
  target: number;
  /** The pending operation as it was last sent. Its `attempt` counts the sends. */
  request: Pick<Request, keyof Request> | null;
  /** True from a send to its answer or timeout; false during the delay before a retry. */
  waiting: boolean;
  /** The latest attempt followed a hint. */
  redirected: boolean;
  /** The last node on which an attempt of this operation timed out, or -1. */
  silent: number;
  /** Per node: attempts sent there that were not refused. */
  unrefused: number[];
  /** The error code of the latest attempt. */
  lastCode: string;
  /**
   * The failed attempts of this round, each with the node that its answer named, or -1. A round
   * ends with a success, or when every node has been tried.
   */
  failures: { readonly node: number; readonly hinted: number }[];
  /** The nodes that did not answer. Absent until there is one. */
  avoided?: { readonly node: number; readonly untilMs: number }[];
};

/** The client for leader-based protocols. */
export const defaultClient = clientOf({ begins: 'where it succeeded', mayMove: () => true });

/** Creates a client that picks nodes according to `policy`. */
export function clientOf(policy: ClientPolicy): ClientProtocol<ClientState> {
  return {
    start(options, effects) {
      return {
        options: options as ClientOptions,
        target: effects.choose(effects.nodes.length),
        request: null,
        waiting: false,
        redirected: false,
        silent: -1,
        unrefused: [],
        lastCode: '',
        failures: [],
      };
    },

    onOperation(state, request, effects) {
      // Other nodes may be down too, and finding each would cost a timeout.
      const stays = policy.begins !== 'anywhere' || avoidedNodes(state, effects).length > 0;
      if (!stays) {
        state.target = effects.choose(effects.nodes.length);
        state.failures = [];
      }
      state.request = request;
      state.redirected = false;
      state.silent = -1;
      state.unrefused = effects.nodes.map(() => 0);
      send(state, request, effects);
    },

    onResponse(state, from, sequence, response, effects) {
      const { request } = state;
      // Ignore late responses to operations that have already ended.
      if (request === null || request.sequence !== sequence) return;
      const node = effects.nodes.indexOf(from);
      if (response.type === 'ok') {
        state.target = node;
        state.failures = [];
        end(state, effects);
        effects.complete({ type: 'ok', value: response.value });
        return;
      }
      const asked = isPassedOn(state, node, response.code) ? state.target : node;
      if (refusals.includes(response.code)) noteRefusal(state, asked);
      // This error belongs to an earlier attempt. Keep waiting for the latest one.
      if (!state.waiting || asked !== state.target) return;
      state.waiting = false;
      effects.cancelTimer('timeout');
      afterError(policy, state, request, response, effects);
    },

    onTimer(state, timer, effects) {
      const { request } = state;
      if (request === null) return;
      if (timer === 'retry') {
        send(state, nextAttempt(request), effects);
        return;
      }
      state.waiting = false;
      state.silent = state.target;
      afterError(policy, state, request, { type: 'error', code: 'TIMEOUT' }, effects);
    },

    isCommon: true,
  };
}

/**
 * Whether this node answers the latest attempt, which another has passed on to it, as the tail of a
 * chain does for the head. If it has an open attempt of its own, the error belongs to that one.
 */
function isPassedOn(state: ClientState, node: number, code: string): boolean {
  // If requests may be duplicated, `unrefused` never falls, and no operation ends as `fail`.
  const hasOwnAttempt = state.unrefused[node] !== 0 && !state.options.requestsMayDuplicate;
  return state.waiting && errorsOfRequest.includes(code) && !hasOwnAttempt;
}

/**
 * Retries or ends the operation. Every send counts as an attempt. A redirect is followed
 * immediately, but the second in a row waits, because two nodes that name each other would use up
 * all attempts at once. However the operation ends, the next starts where this one would have gone.
 */
function afterError(
  policy: ClientPolicy,
  state: ClientState,
  request: Request,
  { code, hint }: Extract<Response, { type: 'error' }>,
  effects: ClientEffects,
): void {
  const { retry } = state.options;
  const { attempt } = request;
  state.lastCode = code;
  const isUnreachable = state.silent === state.target || code === 'QUORUM_UNREACHABLE';
  const mayMove = policy.mayMove(request);
  // A session that is bound to its node would lose its guarantees at another.
  const isBound = !mayMove && policy.begins !== 'anywhere';
  const leaves = state.options.avoidMs !== undefined && isUnreachable && !isBound;
  if (leaves) avoidTarget(state, effects);
  const isAbandoned =
    leaves && !mayMove && attempt >= Math.min(ATTEMPTS_BEFORE_LEAVING, retry.maxAttempts);
  const hinted = nodeNamed(hint, effects);
  if (isAbandoned || !isRetried(retry, code)) {
    const isUseless = leaves || hinted >= 0 || errorsOfNode.includes(code);
    if (leaves && !mayMove) state.target = nextNode(state, effects, avoidedNodes(state, effects));
    else if (isUseless) moveOn(state, hinted, mayMove, effects);
    giveUp(state, effects);
    return;
  }
  const isRedirect = moveOn(state, hinted, mayMove, effects);
  if (attempt >= retry.maxAttempts) {
    giveUp(state, effects);
    return;
  }
  if (isRedirect && !state.redirected) {
    state.redirected = true;
    send(state, nextAttempt(request), effects);
    return;
  }
  state.redirected = false;
  const delayMs = retryDelayMs(retry, attempt, (bound) => effects.choose(bound));
  effects.setTimer('retry', delayMs, delayMs);
}

/**
 * Chooses the node of the next attempt, and returns whether it follows the hint. A hint to a node
 * that just timed out is ignored, because its followers may not know yet that it is partitioned.
 */
function moveOn(
  state: ClientState,
  hinted: number,
  mayMove: boolean,
  effects: ClientEffects,
): boolean {
  const { target, failures } = state;
  const avoided = avoidedNodes(state, effects);
  if (mayMove) {
    const same = failures.filter((one) => one.node === target && one.hinted === hinted);
    const isCircling = same.length >= HARMLESS_REPEATS;
    if (!isCircling) failures.push({ node: target, hinted });
    const tried = new Set([...avoided, ...failures.map(({ node }) => node)]);
    if (tried.size === effects.nodes.length) state.failures = [];
    else if (isCircling) {
      // For example, a former leader is silent, and its followers keep naming it.
      state.target = nextNode(state, effects, [...tried]);
      return false;
    }
  }
  if (hinted >= 0 && hinted !== target && hinted !== state.silent) {
    state.target = hinted;
    return true;
  }
  // The hinted node is not skipped, because it may be a leader whose answer was lost.
  const skipped = avoided.filter((node) => node !== hinted);
  if (mayMove) state.target = nextNode(state, effects, skipped);
  return false;
}

function avoidTarget(state: ClientState, effects: ClientEffects): void {
  const { target, options, avoided = [] } = state;
  const untilMs = effects.now() + (options.avoidMs ?? 0);
  state.avoided = [...avoided.filter(({ node }) => node !== target), { node: target, untilMs }];
}

function avoidedNodes({ avoided = [] }: ClientState, effects: ClientEffects): number[] {
  return avoided.filter(({ untilMs }) => untilMs > effects.now()).map(({ node }) => node);
}

/** The next node that is not `skipped`, or else simply the next. */
function nextNode(state: ClientState, effects: ClientEffects, skipped: readonly number[]): number {
  const { length } = effects.nodes;
  for (let step = 1; step < length; step++) {
    const node = (state.target + step) % length;
    if (!skipped.includes(node)) return node;
  }
  return (state.target + 1) % length;
}

function nextAttempt(request: Request): Request {
  return merged(request, { attempt: request.attempt + 1 });
}

function send(state: ClientState, request: Request, effects: ClientEffects): void {
  const { target, unrefused, options } = state;
  state.request = request;
  state.waiting = true;
  unrefused[target] = (unrefused[target] ?? 0) + 1;
  effects.setTimer('timeout', options.requestTimeoutMs, options.requestTimeoutMs);
  effects.send(effects.nodes[target] as NodeId, request);
}

function noteRefusal(state: ClientState, node: number): void {
  const count = state.unrefused[node] ?? 0;
  if (count > 0 && !state.options.requestsMayDuplicate) state.unrefused[node] = count - 1;
}

/** `fail` guarantees that the operation never takes effect. If it still might, report `info`. */
function giveUp(state: ClientState, effects: ClientEffects): void {
  const type = state.unrefused.every((count) => count === 0) ? 'fail' : 'info';
  const error = state.lastCode;
  end(state, effects);
  effects.complete({ type, error });
}

function end(state: ClientState, effects: ClientEffects): void {
  state.request = null;
  state.waiting = false;
  effects.cancelTimer('timeout');
  effects.cancelTimer('retry');
}

/** The index of the hinted node, or -1 if there is no hint or it names an unknown node. */
function nodeNamed(hint: NodeId | undefined, effects: ClientEffects): number {
  return hint === undefined ? -1 : effects.nodes.indexOf(hint);
}
