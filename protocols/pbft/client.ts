/**
 * The client (§4.1): it asks the primary, then everybody, and believes a result when f + 1 replicas
 * give it: one of them is correct. With read-only requests (§5.1) it asks all replicas for a read,
 * and believes a quorum of equal replies only.
 */
import type {
  Authenticator,
  ClientEffects,
  ClientProtocol,
  NodeId,
  Request,
  Response,
  Signature,
} from '../../sim/engine/index.ts';
import { retryDelayMs, type ClientOptions } from '../common/index.ts';
import { requestPayload } from './messages.ts';
import type { PbftOptions } from './options.ts';
import { isReadOnly } from './read-only.ts';
import { faultsTolerated } from './state.ts';

export type PbftClientState = {
  readonly options: ClientOptions;
  /** The index of the replica that it believes to be the primary. */
  primary: number;
  request: Pick<Request, keyof Request> | null;
  /** What each replica has replied to the open request. */
  replies: { readonly replica: NodeId; readonly response: Response }[];
};

/** What a rule may change about a client. */
export interface ClientRules {
  readonly proofOf: (
    request: Request,
    effects: Pick<ClientEffects, 'nodes' | 'sign'>,
  ) => Signature | Authenticator;
  readonly repliesNeeded: (faults: number) => number;
  readonly readRepliesNeeded: (nodes: number, faults: number) => number;
  readonly writeRepliesNeeded: (nodes: number, faults: number) => number;
  readonly tentativeRepliesNeeded: (nodes: number, faults: number) => number;
}

/** Options as the replicas have them. */
export function pbftClient(
  rules: ClientRules,
  { readOnly = false, authenticators = false }: Pick<PbftOptions, 'readOnly' | 'authenticators'>,
): ClientProtocol<PbftClientState> {
  /** How many equal replies end this request. */
  const needed = (request: Request, nodes: number): number => {
    const faults = faultsTolerated(nodes);
    if (isReadOnly({ readOnly }, request)) return rules.readRepliesNeeded(nodes, faults);
    return readOnly ? rules.writeRepliesNeeded(nodes, faults) : rules.repliesNeeded(faults);
  };
  /** Whether so many equal replies are the result, for good. */
  const isCertain = (request: Request, equal: readonly Response[], nodes: number): boolean => {
    const final = equal.filter(({ provisional }) => provisional === undefined).length;
    if (final >= needed(request, nodes)) return true;
    // §5.1: tentative replies count together when they are of one view.
    const quorum = rules.tentativeRepliesNeeded(nodes, faultsTolerated(nodes));
    return equal.some(({ provisional: view }) => {
      if (view === undefined) return false;
      return final + equal.filter(({ provisional }) => provisional === view).length >= quorum;
    });
  };
  const signed = (request: Request, effects: ClientEffects): Request => {
    const signature = authenticators
      ? rules.proofOf(request, effects)
      : effects.sign(requestPayload(request));
    return Object.freeze(Object.assign({}, request, { signature }));
  };
  return {
    start: (options) => ({
      options: options as ClientOptions,
      primary: 0,
      request: null,
      replies: [],
    }),

    onOperation(state, request, effects) {
      state.request = signed(request, effects);
      state.replies = [];
      if (isReadOnly({ readOnly }, request)) sendToAll(state.request, effects);
      else effects.send(effects.nodes[state.primary] as NodeId, state.request);
      waitForReplies(state, effects);
    },

    onResponse(state, from, sequence, response, effects) {
      const { request } = state;
      if (request === null || request.sequence !== sequence) return;
      // A reply from outside the order says nothing about what was ordered, late as it may come.
      const isOrdered = response.hint !== undefined;
      if (readOnly && isOrdered === isReadOnly({ readOnly }, request)) return;
      const known = state.replies.find(({ replica }) => replica === from);
      // The last word of each counts, so that one that has lied may mend its ways; but a tentative
      // reply that comes late takes nothing back.
      const isFinal = known !== undefined && known.response.provisional === undefined;
      if (isFinal && response.provisional !== undefined) return;
      state.replies = [
        ...state.replies.filter((reply) => reply !== known),
        { replica: from, response },
      ];
      const replies = state.replies.map((reply) => reply.response);
      const equal = replies.filter((reply) => isSameResult(reply, response));
      if (!isCertain(request, equal, effects.nodes.length)) return;
      const primary = effects.nodes.indexOf(response.hint ?? '');
      if (primary >= 0) state.primary = primary;
      end(state, effects);
      effects.complete(completionOf(response));
    },

    onTimer(state, timer, effects) {
      const { request, options } = state;
      if (request === null) return;
      const { retry } = options;
      if (timer === 'timeout') {
        if (request.attempt >= retry.maxAttempts) {
          end(state, effects);
          effects.complete({ type: 'info', error: 'TIMEOUT' });
          return;
        }
        const delayMs = retryDelayMs(retry, request.attempt, (bound) => effects.choose(bound));
        effects.setTimer('retry', delayMs, delayMs);
        return;
      }
      // §5.1: a read that failed is ordered from now on; what was said outside the order is void.
      if (isReadOnly({ readOnly }, request)) state.replies = [];
      // §4.1: no answer in time: everybody hears of it, and watches the primary.
      state.request = signed({ ...request, attempt: request.attempt + 1 }, effects);
      sendToAll(state.request, effects);
      waitForReplies(state, effects);
    },
  };
}

function sendToAll(request: Request, effects: ClientEffects): void {
  for (const node of effects.nodes) effects.send(node, request);
}

function waitForReplies({ options }: PbftClientState, effects: ClientEffects): void {
  effects.setTimer('timeout', options.requestTimeoutMs, options.requestTimeoutMs);
}

function end(state: PbftClientState, effects: ClientEffects): void {
  state.request = null;
  state.replies = [];
  effects.cancelTimer('timeout');
  effects.cancelTimer('retry');
}

function isSameResult(a: Response, b: Response): boolean {
  if (a.type === 'error') return b.type === 'error' && a.code === b.code;
  if (b.type === 'error') return false;
  return a.value === b.value || JSON.stringify(a.value) === JSON.stringify(b.value);
}

/** An agreed refusal is final; only that an answer is gone does not say what it was. */
function completionOf(response: Response) {
  if (response.type === 'ok') return { type: 'ok' as const, value: response.value };
  const type = response.code === 'DUPLICATE_REQUEST' ? ('info' as const) : ('fail' as const);
  return { type, error: response.code };
}
