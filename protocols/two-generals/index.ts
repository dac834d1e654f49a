/**
 * Two generals, n1 and n2, win only if both attack at dawn, and their messengers may be captured
 * (Akkoyunlu, Ekanadham and Huber, SOSP 1975; named by Gray 1978). n1 proposes the attack, and a
 * general confirms each new message. Each confirmation adds one level of "he knows that I know".
 */
import type { Effects, Protocol } from '../../sim/engine/index.ts';
import { notingIgnoredRules, leaderless, type RulesOf } from '../common/index.ts';

/** `level` 1 is the proposal; level k + 1 confirms that level k has arrived. */
type Messenger = { readonly type: 'Messenger'; readonly level: number };

type GeneralsTimer = 'messenger' | 'dawn';

export type GeneralsOptions = {
  /** A general attacks after this many levels, or only when certain if null. */
  readonly enough: number | null;
  /** How long a general waits before resending the last message. */
  readonly resendMs: number;
  readonly dawnMs: number;
};

export interface GeneralsState {
  /** The highest level that has arrived, or 0 if no message has. */
  heard: number;
  /** What this general did at dawn. */
  decision: 'attack' | 'stay' | null;
  readonly options: GeneralsOptions;
}

/** The rules of the correct protocol. Replace one to see what depends on it. */
export const paperRules = {
  /**
   * To be certain, a general must know that the other will attack. But the last message that he
   * sent may have been lost, leaving the other one level behind. By induction, no level gives
   * certainty.
   */
  isCertain: (_heard: number): boolean => false,

  /** A general who has restarted before dawn waits for it again. */
  wakesAfterRestart: true,
};

export type AllRules = RulesOf<typeof paperRules>;
/** The rules that a caller passes. Those that it leaves out are `paperRules`. */
export type GeneralsRules = Partial<AllRules>;
export type TwoGenerals = Protocol<GeneralsState, Messenger, GeneralsTimer, GeneralsOptions>;
type GeneralsEffects = Effects<Messenger, GeneralsTimer>;

/** Builds the protocol from a set of rules, by default the correct ones. */
export function twoGenerals(given: GeneralsRules = paperRules): TwoGenerals {
  const rules: AllRules = { ...paperRules, ...given };
  const protocol: TwoGenerals = {
    name: 'two-generals',
    paper: 'Akkoyunlu, Ekanadham and Huber, SOSP 1975; Gray, Notes on Data Base Operating Systems',
    notes: { attack: 'A general attacks at dawn.', stay: 'A general stays in the camp at dawn.' },
    durable: ['heard', 'decision'],
    start(durable, options, effects) {
      const state: GeneralsState = { heard: 0, decision: null, ...durable, options };
      const isAwake = durable === null || rules.wakesAfterRestart;
      if (state.decision === null && isGeneral(effects) && isAwake) {
        effects.setTimer('dawn', options.dawnMs, options.dawnMs);
        send(state, effects);
      }
      return state;
    },
    onMessage: {
      Messenger(state, _from, { level }, effects) {
        if (level <= state.heard || state.decision !== null) return;
        state.heard = level;
        effects.persist();
        send(state, effects);
      },
    },
    onTimer: {
      messenger: send,
      dawn(state, effects) {
        const { heard, options } = state;
        const isEnough = options.enough === null ? rules.isCertain(heard) : heard >= options.enough;
        state.decision = isEnough ? 'attack' : 'stay';
        effects.note?.(
          state.decision,
          `${state.decision}s: it has heard level ${heard}, and ` +
            (options.enough === null
              ? `is ${isEnough ? '' : 'not '}certain`
              : `needs level ${options.enough}`),
        );
        effects.cancelTimer('messenger');
        effects.persist();
      },
    },
    onRequest(_state, request, effects) {
      effects.respond(request, { type: 'error', code: 'PERMANENT_FAILURE' });
    },
    observe: leaderless('general'),
    summary: ({ heard, decision }) =>
      `${decision === null ? 'waits' : `${decision}s`}, has heard ${knowledge(heard)}`,
  };
  return notingIgnoredRules(protocol, given, paperRules);
}

/** Confirms the latest level received. n1 sends the first message. */
function send(state: GeneralsState, effects: GeneralsEffects): void {
  const [first, second] = effects.nodes;
  if (state.heard === 0 && effects.self !== first) return;
  const other = effects.self === first ? second : first;
  if (other === undefined) return;
  effects.send(other, { type: 'Messenger', level: state.heard + 1 });
  effects.setTimer('messenger', state.options.resendMs, state.options.resendMs);
}

/** Any nodes after the first two are idle. */
function isGeneral({ self, nodes }: GeneralsEffects): boolean {
  return nodes.indexOf(self) < 2;
}

function knowledge(heard: number): string {
  if (heard === 0) return 'nothing';
  return heard === 1 ? 'the proposal' : `${heard} levels of "he knows"`;
}
