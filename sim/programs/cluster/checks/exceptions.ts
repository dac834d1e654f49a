/** Notices an exception that ends a thread, a task or a callback, but does not fail its process. */
import { runFact, showsDefect } from '../../../engine/index.ts';
import type { Finding, Invariant, Monitor, RunFact, Warning } from '../../../engine/index.ts';
import type { WarningSource, WorldView } from '../../../engine/index.ts';
import { maskSecrets } from '../../../support/io/index.ts';
import { isApplication, serverOf } from '../phases/processes.ts';
import type { ProgramState } from '../protocol.ts';
import { buriedExceptionIn, exceptionIn, exceptionOfStack, isHeading } from './exception-lines.ts';
import type { PrintedException } from './exception-lines.ts';
import { swallowedBy } from './exit-kind.ts';

/** These bound the cost of a program that floods its log. */
const MOST_EXCEPTIONS = 8;
const MOST_HEADINGS = 200;
const MOST_LINES = 100;
const LONGEST_LINE = 1000;
const LONGEST_TEXT = 200;

/** What a node has printed. Replaced, never changed: forks share it. */
interface Printed {
  /** The lines of its last tick, which stay in its state until the next one. */
  readonly said: readonly string[];
  /** A heading and the lines after it, while they do not name the exception yet. */
  readonly open: readonly string[];
}

class Exceptions implements Monitor, WarningSource {
  /** Whether every exception is a violation. Otherwise only a defect is, and the others warn. */
  readonly judged: boolean;
  private printed: (Printed | undefined)[] = [];
  private seen: readonly (Warning & { readonly key: string; readonly fact: RunFact })[] = [];
  private headings = 0;

  constructor(isNamed: boolean) {
    this.judged = isNamed;
  }

  afterEvent({ nodes, nodeIds, eventIndex }: WorldView, node: number): Finding | null {
    const state = nodes[node]?.state as ProgramState | null | undefined;
    if (!state || state.ended !== null) {
      this.printed[node] = undefined;
      const hidden = state && defectBehindSuccess(state);
      return hidden ? findingOf(hidden, String(nodeIds[node]), eventIndex) : null;
    }
    const swallowed = swallowedBy(state);
    if (state.said.length === 0 && swallowed === undefined) return null;
    const isTested = isApplication(state.life) || serverOf(state.life)?.isUnderTest === true;
    const found =
      swallowed === undefined ? this.read(node, state.said) : [exceptionOfStack(swallowed)];
    for (const exception of found) {
      const finding = findingOf(exception, String(nodeIds[node]), eventIndex);
      if (this.judged || (isTested && showsDefect(exception.error))) return finding;
      // Indexes, ports and times differ from run to run.
      const error = printable(exception.error).replaceAll(/\b(?:0x[\da-f]+|\d+)\b/g, '#');
      const text = error + placeText(exception);
      const key = `${state.program} ${text}`;
      if (this.seen.some((one) => one.key === key)) continue;
      const fact = runFact('unhandled-exception', { program: state.program, exception: text });
      const warning = { ...finding, key, fact, id: `unhandled-exception: ${key}` };
      this.seen = [...this.seen, warning].slice(0, MOST_EXCEPTIONS);
    }
    return null;
  }

  tallied(): readonly RunFact[] {
    return this.seen.map(({ fact }) => fact);
  }

  warningsSoFar(): readonly Warning[] {
    return this.seen;
  }

  fork(): Monitor {
    const copy = new Exceptions(this.judged);
    Object.assign(copy, this, { printed: this.printed.slice() });
    return copy;
  }

  private read(node: number, said: readonly string[]): PrintedException[] {
    const before = this.printed[node];
    if (said === before?.said) return [];
    const blocks: string[][] = before?.open.length ? [[...before.open]] : [];
    for (const text of said) {
      const line = text.slice(0, LONGEST_LINE);
      const block = blocks.at(-1);
      if (this.headings < MOST_HEADINGS && isHeading(line)) {
        this.headings++;
        blocks.push([line]);
      } else if (block !== undefined && block.length < MOST_LINES) block.push(line);
    }
    if (blocks.length === 0) return [];
    const found = blocks.map(
      (block) =>
        exceptionIn(block) ?? (block.length < MOST_LINES ? null : buriedExceptionIn(block)),
    );
    const last = blocks.at(-1) ?? [];
    const isOpen = found.at(-1) === null && last.length < MOST_LINES;
    this.printed[node] = { said, open: isOpen ? last : [] };
    return found.filter((one) => one !== null);
  }
}

/** Other checks report an exit with an error, but a handler may also call `process.exit(0)`. */
function defectBehindSuccess(state: ProgramState): PrintedException | null {
  const swallowed = swallowedBy(state);
  if (state.ended?.code !== 0 || swallowed === undefined || !isApplication(state.life)) return null;
  const exception = exceptionOfStack(swallowed);
  return showsDefect(exception.error) ? exception : null;
}

function printable(text: string): string {
  const plain = maskSecrets(text).replaceAll(/\p{Cc}/gu, ' ');
  return plain.length > LONGEST_TEXT ? `${plain.slice(0, LONGEST_TEXT)}…` : plain;
}

function placeText({ place }: PrintedException): string {
  return place === undefined ? '' : `, at ${printable(place)}`;
}

function findingOf(exception: PrintedException, node: string, event: number): Finding {
  const error = printable(exception.error);
  return {
    message: `an exception ended a thread or a callback of ${node}: ${error}`,
    facts: [{ text: error + placeText(exception), node, event }],
  };
}

/**
 * A correct server may let a thread die with its connection. So an exception that shows no defect
 * fails only a scenario that names this check, which makes it no longer `isOnDemand`.
 */
export const noUnhandledException: Invariant = {
  id: 'programs/no-unhandled-exception',
  title: 'no defect ends a thread, a task or a callback; if it is named, no exception does',
  source: 'what the runtimes print about such an exception',
  isOnDemand: true,
  canContinue: true,
  create: () => new Exceptions(false),
  together: (_world, [chosen]) => new Exceptions(chosen?.isOnDemand !== true),
};
