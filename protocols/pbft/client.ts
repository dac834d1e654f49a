/**
 * The client (§4.1). It sends a request to the primary, and to all replicas on a timeout. It
 * accepts a result after f + 1 matching replies, since at least one of them is correct. A read-only
 * request (§5.1) goes to all replicas and needs a quorum of matching replies.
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
import { requestPayload, type Reply } from './messages.ts';
import type { PbftOptions } from './options.ts';
import { isReadOnly } from './read-only.ts';
import { faultsTolerated } from './state.ts';

const UNKNOWN = -1;

export type PbftClientState = {
  readonly options: ClientOptions;
  /** The index of the replica that it believes to be the primary, or `UNKNOWN`. */
  primary: number;
  request: Pick<Request, keyof Request> | null;
  /** Each replica's reply to the pending request. */
  replies: { readonly replica: NodeId; readonly response: Response }[];
};

/** The client's overridable rules. */
export interface ClientRules {
  readonly proofOf: (
    request: Request,
    effects: Pick<ClientEffects, 'nodes' | 'sign'>,
  ) => Signature | Authenticator;
  readonly doubtsSilentPrimary: boolean;
  readonly comparesSpans: boolean;
  readonly comparesTypes: boolean;
  readonly separatesTentative: boolean;
  readonly repliesNeeded: (faults: number) => number;
  readonly readRepliesNeeded: (nodes: number, faults: number) => number;
  readonly writeRepliesNeeded: (nodes: number, faults: number) => number;
  readonly tentativeRepliesNeeded: (nodes: number, faults: number) => number;
}

/** The options must match those of the replicas. */
export function pbftClient(
  rules: ClientRules,
  { readOnly = false, authenticators = false }: Pick<PbftOptions, 'readOnly' | 'authenticators'>,
): ClientProtocol<PbftClientState> {
  /** How many matching replies complete this request. */
  const needed = (request: Request, nodes: number): number => {
    const faults = faultsTolerated(nodes);
    if (isReadOnly({ readOnly }, request)) return rules.readRepliesNeeded(nodes, faults);
    return readOnly ? rules.writeRepliesNeeded(nodes, faults) : rules.repliesNeeded(faults);
  };
  /** Whether these matching replies make the result final. */
  const isCertain = (request: Request, equal: readonly Response[], nodes: number): boolean => {
    if (rules.comparesSpans && isReadOnly({ readOnly }, request)) {
      return mostAtOneNumber(equal) >= needed(request, nodes);
    }
    const final = equal.filter(({ provisional }) => provisional === undefined).length;
    if (final >= needed(request, nodes)) return true;
    const added = readOnly && rules.separatesTentative ? 0 : final;
    // §5.1: tentative replies count together only if they are from the same view.
    const quorum = rules.tentativeRepliesNeeded(nodes, faultsTolerated(nodes));
    return equal.some(({ provisional: view }) => {
      if (view === undefined) return false;
      return added + equal.filter(({ provisional }) => provisional === view).length >= quorum;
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
      const isForAll = state.primary === UNKNOWN || isReadOnly({ readOnly }, request);
      if (isForAll) sendToAll(state.request, effects);
      else effects.send(effects.nodes[state.primary] as NodeId, state.request);
      waitForReplies(state, effects);
    },

    onResponse(state, from, sequence, response, effects) {
      const { request } = state;
      if (request === null || request.sequence !== sequence) return;
      // A late reply to the read-only attempt must not count for the ordered one, or vice versa.
      const isOrdered = response.hint !== undefined;
      if (readOnly && isOrdered === isReadOnly({ readOnly }, request)) return;
      const known = state.replies.find(({ replica }) => replica === from);
      // Keep each replica's latest reply, so that a correct reply can replace a wrong one. A late
      // tentative reply never replaces a final one.
      const isFinal = known !== undefined && known.response.provisional === undefined;
      if (isFinal && response.provisional !== undefined) return;
      state.replies = [
        ...state.replies.filter((reply) => reply !== known),
        { replica: from, response },
      ];
      const replies = state.replies.map((reply) => reply.response);
      const equal = replies.filter((reply) => isSameResult(rules, reply, response));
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
          if (request.attempt === 1 && rules.doubtsSilentPrimary) state.primary = UNKNOWN;
          end(state, effects);
          effects.complete({ type: 'info', error: 'TIMEOUT' });
          return;
        }
        const delayMs = retryDelayMs(retry, request.attempt, (bound) => effects.choose(bound));
        effects.setTimer('retry', delayMs, delayMs);
        return;
      }
      // §5.1: a failed read-only request is retried as an ordered one. Discard its replies.
      if (isReadOnly({ readOnly }, request)) state.replies = [];
      // §4.1: on a timeout, send the request to all replicas, which then monitor the primary.
      state.request = signed({ ...request, attempt: request.attempt + 1 }, effects);
      sendToAll(state.request, effects);
      waitForReplies(state, effects);
    },
  };
}

/** The largest number of replies whose spans share a sequence number. A reply counts once. */
function mostAtOneNumber(replies: readonly Reply[]): number {
  const spans = replies.flatMap(({ span }) => (span ? [span] : []));
  const countAt = (sequence: number) =>
    spans.filter(({ first, last }) => first <= sequence && sequence <= last).length;
  return Math.max(0, ...spans.map(({ first }) => countAt(first)));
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

function isSameResult(rules: ClientRules, a: Response, b: Response): boolean {
  if (rules.comparesTypes && a.type !== b.type) return false;
  if (a.type === 'error') return b.type === 'error' && a.code === b.code;
  if (b.type === 'error') return false;
  return a.value === b.value || JSON.stringify(a.value) === JSON.stringify(b.value);
}

/** An agreed error is final, except DUPLICATE_REQUEST, which leaves the outcome unknown. */
function completionOf(response: Response) {
  if (response.type === 'ok') return { type: 'ok' as const, value: response.value };
  const type = response.code === 'DUPLICATE_REQUEST' ? ('info' as const) : ('fail' as const);
  return { type, error: response.code };
}
