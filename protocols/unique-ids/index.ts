/**
 * Identifiers without coordination, after Snowflake (Twitter, 2010): the time, the node that gives
 * the id, and a counter for ids of one millisecond. Nobody is asked, so nobody is waited for.
 */
import type { Protocol } from '../../sim/engine/index.ts';
import { leaderless } from '../common/index.ts';

export interface IdState {
  /** The time in the latest id, in milliseconds, and how many ids of that time went before it. */
  lastMs: number;
  sequence: number;
  /** How many ids this node has given, and the latest of them. */
  given: number;
  latest: string | null;
}

export const paperRules = {
  /** Snowflake refuses while its clock is behind the latest id; here time stands still instead. */
  timeOf: (clockMs: number, lastMs: number): number => Math.max(clockMs, lastMs),

  /** What the clock has shown survives a crash, during which it may be set back. */
  onDisk: ['lastMs', 'sequence', 'given', 'latest'] as readonly (keyof IdState)[],
};

export type IdRules = typeof paperRules;
export type UniqueIds = Protocol<IdState, never, never, object>;

export function uniqueIds(rules: IdRules = paperRules): UniqueIds {
  return {
    name: 'unique-ids',
    paper: 'Snowflake, Twitter 2010 (github.com/twitter-archive/snowflake)',
    durable: rules.onDisk,
    start: (durable) => ({ lastMs: -1, sequence: 0, given: 0, latest: null, ...durable }),
    onMessage: {},
    onTimer: {},
    /** Whatever a client asks for, it gets an id. */
    onRequest(state, request, effects) {
      const ms = rules.timeOf(Math.floor(effects.now()), state.lastMs);
      state.sequence = ms === state.lastMs ? state.sequence + 1 : 0;
      state.lastMs = ms;
      state.given++;
      state.latest = `${ms}.${effects.self}.${state.sequence}`;
      effects.persist();
      effects.respond(request, { type: 'ok', value: state.latest });
    },
    observe: leaderless('generator'),
    summary: ({ given, latest }) =>
      `${given} ${given === 1 ? 'id' : 'ids'}${latest === null ? '' : `, the latest ${latest}`}`,
  };
}
