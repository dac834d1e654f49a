/** Two-phase commit over replicated groups: connects the coordinator to the groups. */
import { merged, type AnyProtocol, type Protocol } from '../../../sim/engine/index.ts';
import { clientOf, Host, leaderless, withLoopback, type HostMessage } from '../../common/index.ts';
import type { ReplicatedRules, Steps } from './context.ts';
import * as coordinator from './coordinator.ts';
import { notes } from './notes.ts';
import { replicatedRules, type PaperRules } from './rules.ts';
import { groupsOf, type ReplicatedOptions, type ReplicatedState } from './state.ts';
import type { ReplicatedTimer } from './state.ts';
import { steps } from './steps.ts';
import { summary } from './summary.ts';

export type Replicated = Protocol<ReplicatedState, HostMessage, ReplicatedTimer, ReplicatedOptions>;

/** How long to wait for a group member before trying the next one. */
const ASK_AGAIN_MS = 200;

/** `inner` is the protocol that replicates each shard's key-value store. */
export function commitOverGroups(
  inner: AnyProtocol,
  given: PaperRules = replicatedRules,
  ownSteps: Steps = steps,
): Replicated {
  const rules: ReplicatedRules = { ...given, ...ownSteps };
  const { asksEveryMember } = rules;
  const host = new Host(inner, { askAgainMs: ASK_AGAIN_MS, asksEveryMember });
  return withLoopback<ReplicatedState, HostMessage, ReplicatedTimer, ReplicatedOptions>({
    name: 'commit-over-raft',
    paper:
      'Gray and Lamport, Consensus on Transaction Commit, 2006, §4; Corbett et al., Spanner, ' +
      'OSDI 2012, §4.2',
    notes,
    durable: ['disks', 'life'],
    start: (durable, options, effects) =>
      merged(host.start(durable, groupsOf(options), effects), {
        transactions: [],
        begun: 0,
        nodes: effects.nodes,
        options,
      }),
    onMessage: {
      Inner: (state, from, message, effects) =>
        host.onInner(state, from, message, groupsOf(state.options), effects),
      Ask: (state, _from, message, effects) =>
        host.onAsk(state, message, groupsOf(state.options), effects),
      Answer: (state, from, message, effects) => {
        const done = host.onAnswer(state, from, message, groupsOf(state.options), effects);
        const context = { host, rules, state, effects };
        if (done !== null) coordinator.onAnswer(context, done.tag, done.response);
      },
    },
    onTimer: {
      inner: (state, effects, key) =>
        host.onInnerTimer(state, key, groupsOf(state.options), effects),
      ask: (state, effects) => host.onAskTimer(state, groupsOf(state.options), effects),
      backoff: (state, effects, id) =>
        coordinator.onBackoffTimer({ host, rules, state, effects }, id),
    },
    onRequest: (state, request, effects) =>
      coordinator.onRequest({ host, rules, state, effects }, request),
    onPersisted: (state, token, effects) =>
      host.onPersisted(state, token, groupsOf(state.options), effects),
    // The coordinator has no private state, so a retry can go to any node.
    client: clientOf({ begins: 'anywhere', mayMove: () => true }),
    observe: leaderless('node'),
    ledGroup: (state) => host.ledGroup(state, groupsOf(state.options)),
    summary,
    describe: (message) => host.describe(message),
  });
}
