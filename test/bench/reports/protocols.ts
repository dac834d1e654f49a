/** Ten mutants each of Multi-Paxos and PBFT, chosen for snapshots, catch-up and view changes. */
import { EventKind, type AnyProtocol, type World } from '../../../sim/engine/index.ts';
import { catalogue, mutants, mutantScenario } from '../../../sim/load/registry/index.ts';
import { subjectOf } from '../../../sim/load/run/index.ts';
import type { MutantEntry, ProtocolEntry } from '../../../sim/scenario/index.ts';
import type { Happened, Run } from './guilty.ts';
import { hasWord, storyIn, tooLongIn, type Judged } from './judge.ts';
import type { Pair } from './pair.ts';
import { edited, failScenario } from './scenario.ts';

const CHOSEN = `paxos-catch-up-unchosen paxos-stale-snapshot vr-getstate-truncates
  paxos-snapshot-without-configuration paxos-prune-early paxos-lease-before-recovery
  paxos-read-no-round paxos-p1-any-accepted paxos-stale-promise paxos-gap-not-filled
  pbft-vc-omits-prepared pbft-nv-last-cert-wins pbft-nv-min-s-wrong pbft-nv-before-state-transfer
  pbft-gc-at-own-checkpoint pbft-state-transfer-weak pbft-vc-not-verified pbft-messages-during-vc
  pbft-cert-ignores-digest pbft-duplicate-after-vc`.split(/\s+/);

/** The fixes of the mutants that change an option and no rule. */
const FIXED_OPTIONS: Readonly<Record<string, object>> = { 'paxos-read-no-round': { reads: 'log' } };

export const protocolPairs: readonly Pair[] = mutants()
  .filter(({ id }) => CHOSEN.includes(id))
  .map(pairOf);

function pairOf(mutant: MutantEntry): Pair {
  const entry = catalogue.protocols.get(mutant.protocol) as ProtocolEntry;
  return {
    name: mutant.id,
    set: mutant.protocol as Pair['set'],
    cause: mutant.description,
    reads: [],
    seconds: 20,
    judge,
    writeWrong: async () => {},
    fail: (_, seconds) => failScenario(mutantScenario(mutant, entry), 1, seconds),
    opened: (_, text) => edited(text, []),
    switched: async (text) => async (from) => {
      const create = () => fixedFrom(entry, mutant.id, from);
      const protocols = new Map(catalogue.protocols).set(entry.name, { ...entry, create });
      return subjectOf(text, 'scenario.yaml', { ...catalogue, protocols });
    },
  };
}

type Handler = (...given: ({ world?: World; options?: object } | null)[]) => unknown;

/** The mutant until event `from`, and then the correct protocol. */
function fixedFrom(entry: ProtocolEntry, id: string, from: number): AnyProtocol {
  const either =
    (wrong: Handler, right: Handler): Handler =>
    (...given) => {
      const world = given.find((one) => one?.world)?.world;
      if (world === undefined || world.eventIndex < from) return wrong(...given);
      const [state] = given;
      const options = state?.options;
      if (!state || !options) return right(...given);
      state.options = { ...options, ...FIXED_OPTIONS[id] };
      const result = right(...given);
      state.options = options;
      return result;
    };
  const joined = (wrong: object, right: object): object =>
    Object.fromEntries(
      Object.entries(wrong).map(([name, own]) => {
        if (typeof own === 'function') return [name, either(own, Reflect.get(right, name))];
        return [name, name.startsWith('on') ? joined(own, Reflect.get(right, name)) : own];
      }),
    );
  return joined(entry.create([id]), entry.create([])) as AnyProtocol;
}

/** A line that is not earlier than the event must have its nodes and each word of its label. */
function judge(report: string, run: Run, index: number): Judged {
  const { move, at, nodes, input, cause } = run.events[index] as Happened;
  const [, ...label] = move.label.split(' ');
  const isRequest = move.kind === EventKind.request;
  const words =
    move.kind === EventKind.fault
      ? [`${move.what}s`]
      : label.filter((word) => !(isRequest ? /^(?:seq|attempt)=/ : /^of=/).test(word));
  const since = Math.round((isRequest ? (run.events[cause]?.at ?? at) : at) / 1000);
  const route = input?.from ? new RegExp(`${input.from}[ \\w]* →( n\\d+)* ${input.to} `) : /./;
  const isShown = storyIn(report).lines.some(
    ({ ms, text }) =>
      ms >= since && route.test(text) && [...nodes, ...words].every((word) => hasWord(text, word)),
  );
  const lacks = [...(isShown ? [] : ['a line with that event']), ...tooLongIn(report)];
  return { guilty: `event ${index}: ${move.label}`, lacks };
}
