/** `schism replay --core` and `--stacks`: looks into Linux nodes after an event. */
import { relative } from 'node:path';
import type { WorldView } from '../../engine/index.ts';
import { coreOf, isOnLinux, programOn, stacksOf } from '../../programs/cluster/index.ts';
import type { ProgramState } from '../../programs/cluster/index.ts';
import {
  checkReplaceable,
  codeOf,
  ignoreInGit,
  quoted,
  writingProblem,
} from '../../support/io/index.ts';
import { momentOf, type RunObserver, type Trace } from '../../trace/index.ts';
import { wholeNumber } from '../input/index.ts';
import { UsageError } from '../terminal/index.ts';
import type { ReplayFlags } from './flags.ts';
import { shownLine } from './prints.ts';

/** Of each node, without `--stacks`. */
const MOST_LINES = 40;

export interface Seen {
  readonly text: string;
  readonly json: {
    /** With `--stacks`: the lines of each node's stacks. */
    readonly stacks?: Readonly<Record<string, readonly string[]>>;
    /** With `--core`: the core file. */
    readonly core?: { file: string; executable: string; node: string | undefined; event: number };
  };
}

export class Inside implements RunObserver {
  private readonly trace: Trace;
  private readonly flags: ReplayFlags;
  private readonly at: number;
  private index = -1;
  private readonly lives = new Map<string, ProgramState['life']>();

  constructor(trace: Trace, flags: ReplayFlags) {
    const [{ nodes }, last] = [trace.header, trace.events.length - 1];
    if (typeof flags.core === 'string' && !nodes.includes(flags.core))
      throw new UsageError(`--core ${flags.core}: no such node; use one of ${nodes.join(', ')}`);
    this.trace = trace;
    this.flags = flags;
    this.at = flags.at === undefined ? last : wholeNumber('--at', flags.at, last, 0);
  }
  begin(world: WorldView): void {
    this.keep(world);
  }
  afterEvent(world: WorldView): void {
    this.index++;
    this.keep(world);
  }

  /** `events`: how many were replayed exactly. Null if the chosen one is not among them. */
  look(path: string, events: number): Seen | null {
    if (this.at >= events) return null;
    const parts = [this.stacks(), this.core(path)].filter((part) => part !== null);
    const json = Object.fromEntries(parts.flatMap((part) => Object.entries(part.json)));
    return { text: parts.map(({ text }) => text).join(''), json };
  }

  private keep({ nodes }: WorldView): void {
    if (this.index !== this.at) return;
    for (const node of nodes) {
      const life = programOn(node)?.life;
      if (life !== undefined && isOnLinux(life)) this.lives.set(node.id, life.fork());
    }
  }

  private get when(): string {
    return this.at < 0 ? 'at the start' : `after event ${this.at}`;
  }

  private stacks(): Seen | null {
    const { trace, flags } = this;
    const violation = trace.footer?.violation;
    // A hang is found when the run is over.
    const mayHang = violation && momentOf(trace, violation) === 'end' && flags.core === undefined;
    if (flags.stacks !== true && (!mayHang || flags.json === true)) return null;
    const stacks = [...this.lives]
      .filter(([, life]) => flags.stacks === true || life.isUserCode)
      .map(([node, life]) => [node, stacksOf(life)] as const)
      .filter(([, lines]) => lines.length > 0);
    const texts = stacks.map(([node, lines]) => {
      const isCut = flags.stacks !== true && lines.length > MOST_LINES;
      const shown = isCut ? [...lines.slice(0, MOST_LINES), '--stacks shows the rest'] : lines;
      const rows = shown.map((line) => `  ${shownLine(line)}\n`);
      return `the threads of ${node} ${this.when}:\n${rows.join('')}`;
    });
    const none = flags.stacks === true ? `no Linux program is running ${this.when}\n` : '';
    return { text: texts.join('') || none, json: { stacks: Object.fromEntries(stacks) } };
  }

  /** The node that the violation or the event is about, or else the first Linux node. */
  private usualNode(): string | undefined {
    const { header, events, footer } = this.trace;
    const violation = this.flags.at === undefined ? footer?.violation : null;
    return [
      violation?.node,
      ...(violation?.facts ?? []).map(({ node }) => node),
      header.nodes[events[this.at]?.actor ?? -1],
      ...this.lives.keys(),
    ].find((node): node is string => this.lives.has(node ?? ''));
  }

  private core(path: string): Seen | null {
    if (this.flags.core === undefined) return null;
    const node = this.flags.core === true ? this.usualNode() : this.flags.core;
    const life = this.lives.get(node ?? '');
    const file = `${path.replace(/\.msgpack$/, '')}.${node}.core`;
    const core = life === undefined ? null : written(life, file);
    if (core === null) {
      throw new UsageError(
        `--core: no Linux program is running on ${node ?? 'any node'} ${this.when}; ` +
          'choose another node, or another event with --at',
      );
    }
    const { executable, isGo, libraries } = core;
    const near = relative('.', executable);
    const files = [near.startsWith('../') ? executable : `./${near}`, file].map(quoted).join(' ');
    const search = `-iex ${quoted(`set solib-search-path ${libraries.join(':')}`)} `;
    const lines = [
      `wrote the memory of ${node} ${this.when}. Secrets in it are not masked. Open it with`,
      `  gdb ${libraries.length > 0 ? search : ''}${files}`,
      ...(isGo ? [`  dlv core ${files}`] : []),
    ];
    const json = { core: { file, executable, node, event: this.at } };
    return { text: `${lines.join('\n')}\n`, json };
  }
}

function written(life: ProgramState['life'], file: string): ReturnType<typeof coreOf> {
  try {
    checkReplaceable(file, 'core file');
    const core = coreOf(life, file);
    if (core !== null) ignoreInGit(file);
    return core;
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error;
    throw new UsageError(`--core: ${writingProblem(file, codeOf(error))}`);
  }
}
