/** A counted vote or pre-prepare is on its sender's disk. For a user's variant that only warns. */
import { describe, expect, test } from 'vitest';
import { run, timed, warningIdsIn, World, type AnyProtocol } from '../../sim/engine/index.ts';
import { subject } from '../../sim/load/run/index.ts';

type Handler = (...given: object[]) => void;

/** A handler gets its effects last. */
function withoutWrites<Given>(handler: Given): Given {
  const changed: Handler = (...given) => {
    const effects = new Proxy(given.pop() as object, {
      get: (target, name): unknown => (name === 'persist' ? () => -1 : Reflect.get(target, name)),
    });
    (handler as Handler)(...given, effects);
  };
  return changed as Given;
}

const EDITS = [
  {
    scenario: { protocol: 'raft', cluster_config: { nodes: 5 } },
    invariant: 'raft/candidacy',
    edit: ({ onMessage }: AnyProtocol) => ({
      onMessage: { ...onMessage, RequestVote: withoutWrites(onMessage['RequestVote']) },
    }),
  },
  {
    scenario: { protocol: 'pbft', cluster_config: { nodes: 4 }, workload: { clients: 1 } },
    invariant: 'pbft/pre-prepare-valid',
    edit: (pbft: AnyProtocol) => ({ onRequest: withoutWrites(pbft.onRequest.bind(pbft)) }),
  },
];

function outcomeOf(config: World['config']): { violated: string | undefined; warned: string[] } {
  const world = new World(config, timed);
  run(world, { untilUs: 1_000_000, maxEvents: 60 });
  return { violated: world.violation?.invariant, warned: warningIdsIn(world.fork()) };
}

describe.each(EDITS)('$invariant (seed 1)', ({ scenario, invariant, edit }) => {
  const checked = { ...scenario, invariants: [invariant] };
  const { world: builtIn } = subject(checked).prepare('1');
  const edited = { ...builtIn.protocol, ...edit(builtIn.protocol) } as AnyProtocol;
  const asModule = (protocol: AnyProtocol) =>
    outcomeOf(subject({ ...checked, protocol: './own.ts' }, { protocol }).prepare('1').world);

  test('fails a built-in protocol that leaves out the write', () => {
    expect(outcomeOf({ ...builtIn, protocol: edited }).violated).toBe(invariant);
  });

  test('only warns of that in a module, and not if it writes', () => {
    expect(asModule(edited)).toEqual({ warned: ['counted-not-stored'] });
    expect(asModule(builtIn.protocol)).toEqual({ warned: [] });
  });
});
