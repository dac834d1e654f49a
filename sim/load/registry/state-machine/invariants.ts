/** The invariants of a user's state machine: determinism, and the user's own rules. */
import { Positions } from '../../../../invariants/index.ts';
import { describeCommand } from '../../../engine/index.ts';
import type { Command, Finding, Invariant, Monitor, Plain } from '../../../engine/index.ts';
import type { RunFact, WorldView } from '../../../engine/index.ts';
import type { PlainIds } from '../../../scenario/index.ts';
import { appliedBy, type Applied } from './protocol.ts';

interface Seen extends Applied {
  readonly node: string;
  readonly event: number;
}

/** A replica that lags by more commands than this is not compared. */
const REMEMBERED = 2048;

const shortened = (text: string) => (text.length > 120 ? `${text.slice(0, 120)}…` : text);

export function commandText(command: Command): string {
  const isFlat = Object.values(command).every((value) => typeof value !== 'object');
  return shortened(isFlat ? describeCommand(command) : JSON.stringify(command));
}

export const deterministic: Invariant = {
  id: 'state-machine/deterministic',
  kind: 'always',
  title: 'replicas that apply one command to one state get the same state and the same result',
  source: 'Schneider 1990, §2',
  correctOnly: true,
  create: () => new Determinism(new Positions()),
};

class Determinism implements Monitor {
  judged = false;
  private readonly first: Positions<Seen>;
  private hasChanged = false;

  constructor(first: Positions<Seen>) {
    this.first = first;
  }

  afterEvent({ nodes, nodeIds, eventIndex }: WorldView, index: number): Finding | null {
    for (const applied of appliedBy(nodes[index]?.state ?? null)) {
      const own = { ...applied, node: nodeIds[index] as string, event: eventIndex };
      const other = this.first.get(own.position);
      this.hasChanged ||= own.after.text !== own.before.text;
      // Different states before the call mean a protocol bug or a tentative execution, not a bad
      // `apply`.
      if (other === undefined || !isSameCall(own, other)) {
        this.first.set(own.position, own);
        if (own.position % REMEMBERED === 0) this.first.forget(own.position - REMEMBERED);
      } else if (own.after.text !== other.after.text || own.result.text !== other.result.text) {
        return explain(other, own);
      } else this.judged ||= own.node !== other.node;
    }
    return null;
  }

  tallied(): RunFact[] {
    const facts: RunFact[] = ['machine-watched'];
    if (this.first.last > 0) facts.push('machine-applied');
    if (this.hasChanged) facts.push('machine-changed');
    if (this.judged) facts.push('machine-compared');
    return facts;
  }

  fork(): Determinism {
    const { judged, hasChanged } = this;
    return Object.assign(new Determinism(this.first.fork()), { judged, hasChanged });
  }
}

const isSameCall = (a: Applied, b: Applied) =>
  a.before.text === b.before.text &&
  (a.command === b.command || JSON.stringify(a.command) === JSON.stringify(b.command));

function explain(first: Seen, second: Seen): Finding {
  const isState = first.after.text !== second.after.text;
  const [a, b] = [first, second].map((one) => (isState ? one.after : one.result).data);
  const { path, values } = firstDifference(a, b, isState ? 'state' : 'result');
  const sources = [...new Set([...first.sources, ...second.sources])].join(' and ');
  const who =
    first.node === second.node ? `${first.node} twice` : `${first.node} and ${second.node}`;
  const cause =
    sources === ''
      ? 'It depends on something besides its arguments, such as a variable of its module: move ' +
        'that into the state.'
      : `It reads ${sources}: let the client put such values into the command.`;
  return {
    message:
      `apply is not deterministic: ${who} applied ${commandText(second.command)} to the same ` +
      `state, and got different ${isState ? 'states' : 'results'}. ${cause}`,
    facts: [first, second].map(({ node, event, position }, i) => {
      const value = shortened(JSON.stringify(values[i]) ?? 'absent');
      return { text: `at ${node}, after command ${position}, ${path} is ${value}`, node, event };
    }),
  };
}

type Part = Plain | undefined;

function firstDifference(a: Part, b: Part, path: string): { path: string; values: Part[] } {
  if (typeof a === 'object' && typeof b === 'object' && a !== null && b !== null) {
    const [left, right] = [a, b] as Readonly<Record<string, Part>>[];
    for (const name of Object.keys({ ...left, ...right })) {
      const [one, other] = [left?.[name], right?.[name]];
      if (JSON.stringify(one) === JSON.stringify(other)) continue;
      return firstDifference(one, other, Array.isArray(a) ? `${path}[${name}]` : `${path}.${name}`);
    }
  }
  return { path, values: [a, b] };
}

/** Returns true, false, or a message that describes the violation. */
export type Rule = (state: Plain) => unknown;

/** Checks a user's rule on the initial state, and after every command on every replica. */
export function ruleInvariant(
  title: string,
  rule: Rule,
  initial: Plain,
  idsOf: PlainIds,
): Invariant {
  const verdicts = new WeakMap<object, string | null>();
  const problemWith = (state: Plain): string | null => {
    const known = verdicts.get(state as object);
    if (known !== undefined) return known;
    const answer = rule(state);
    if (typeof answer !== 'boolean' && typeof answer !== 'string') {
      throw new Error(`it returned ${String(answer)}; expected true, false or a sentence`);
    }
    const problem = answer === true ? null : `${title}: ${answer || 'it does not hold'}`;
    verdicts.set(state as object, problem);
    return problem;
  };
  const monitor: Monitor = {
    afterEvent({ nodes, nodeIds, eventIndex: event }, index) {
      const atFirst = problemWith(initial);
      if (atFirst !== null) return { message: `${atFirst} in the initial state`, facts: [] };
      const node = nodeIds[index] as string;
      for (const { before, command, after, position } of appliedBy(nodes[index]?.state ?? null)) {
        const message = problemWith(after.data);
        if (message === null) continue;
        const texts = [
          `the state was ${shortened(before.text)}`,
          `${node} applied ${commandText(command)} as command ${position}`,
          `the state became ${shortened(after.text)}`,
        ];
        return { message, facts: texts.map((text) => ({ text, node, event })) };
      }
      return null;
    },
    fork: () => monitor,
  };
  const source = 'the module of the state machine';
  return {
    ...idsOf(title),
    kind: 'always',
    title,
    source,
    correctOnly: true,
    create: () => monitor,
  };
}
