/** Ends a run that has reached a limit of Schism, before any invariant can blame a program. */
import { ModuleError, NotSimulatedError } from '../../engine/index.ts';
import type { Executable, End, Process } from '../machine/index.ts';
import { UNOBSERVABLE, withOffer } from '../node/index.ts';
import { CLIENT } from '../../scenario/index.ts';

/** These errors in a stand-in are bugs in Schism. Other exits, as on a full disk, are realistic. */
const BUG = /^(?:Type|Range|Reference)Error\b.*/;

interface Observed {
  readonly program: string;
  readonly life: Process;
  readonly shown: Readonly<Record<string, unknown>>;
}

/** The obstacles of all programs of a cluster, by the files of each program. */
const obstacles = new WeakMap<object, readonly string[]>();

/** Returns the imports that cannot run in a simulation, and keeps them for later error messages. */
export function collectObstacles(
  specs: readonly { readonly program: string; readonly versions: readonly Executable[] }[],
): string[] {
  const lines = specs.flatMap(({ program, versions }) =>
    versions.flatMap((one) => one.obstacles.map((line) => `${program}, ${line}`)),
  );
  const all = [...new Set(lines)];
  for (const { shared } of specs.flatMap(({ versions }) => versions)) {
    if (shared) obstacles.set(shared, all);
  }
  return all;
}

/** Lists all obstacles in one error, so that the user does not meet them one at a time. */
function others({ shared }: Process, refused: string): string {
  const all = (shared && obstacles.get(shared)) ?? [];
  if (all.every((line) => line.endsWith(refused))) return '';
  return ['\nThese imports cannot run in the simulated Node.js:', ...all].join('\n  ');
}

/** `needsRealNode` names a program that would run with `runtime: 'node'`. */
export function refusalError(
  { life, program }: Observed,
  node: string,
  refused: string,
  advice = '',
) {
  const hasChoice = life.isUserCode && Boolean(life.shared) && program !== CLIENT;
  const offer = hasChoice ? withOffer(refused) : null;
  const rest = advice + others(life, refused);
  return new NotSimulatedError(
    `${node} needs what Schism does not simulate: ${offer ?? refused}${rest}`,
    'not-simulated',
    offer === null ? {} : { needsRealNode: program },
  );
}

export function checkSimulated(state: Observed, end: End | null, node: string): void {
  const { life, shown } = state;
  if (end?.refused !== undefined) throw refusalError(state, node, end.refused);
  if (typeof shown['clientError'] === 'string') {
    throw new ModuleError(node, 'the client', shown['clientError']);
  }
  if (UNOBSERVABLE in shown) throw new ModuleError(node, 'observe', shown[UNOBSERVABLE]);
  if (life.isUserCode) return;
  const { notSimulated, inconclusive, schemaError } = shown;
  // PGlite applies its schema only in a run, but an error in it is a mistake in the scenario.
  if (typeof schemaError === 'string') throw new ModuleError(node, 'the schema', schemaError);
  if (typeof inconclusive === 'string') throw new NotSimulatedError(`${node}: ${inconclusive}`);
  if (typeof notSimulated === 'string') {
    throw new NotSimulatedError(`${node}: ${notSimulated}; this test cannot use it`);
  }
  const [bug] = BUG.exec(end?.error ?? '') ?? [];
  if (bug === undefined) return;
  throw new NotSimulatedError(
    `the stand-in ${node} crashed (${bug}); this is a bug in Schism, please report it`,
  );
}
