/** The statistics and the logs of a Maelstrom test as text. */
import { printable } from '../../report/index.ts';
import { actorName, EventKind, type Observer, type World } from '../../engine/index.ts';
import { ms } from '../../faults/index.ts';
import type { Outcomes, Quantiles, Statistics } from '../../programs/maelstrom/index.ts';
import { flagsText, type SavedFailure } from '../../pipeline/index.ts';
import type { Prepared } from '../../scenario/index.ts';
import { runScenario } from '../../trace/index.ts';
import { number, quoted, table, type Io, type Session } from '../terminal/index.ts';
import type { MaelstromFlags } from './flags.ts';

const outcomesText = ({ count, ok, fail, info }: Outcomes) =>
  `${number(count)}: ${number(ok)} ok, ${number(fail)} fail, ${number(info)} info`;

const quantileNames: Readonly<Record<number, string>> = { 0: 'min', 0.5: 'median', 1: 'max' };

const quantilesText = (quantiles: Quantiles) =>
  quantiles
    .map(
      ({ quantile, ms: time }) => `${quantileNames[quantile] ?? `p${100 * quantile}`} ${time} ms`,
    )
    .join(', ');

export function statisticsText(statistics: Statistics): string {
  const { operations, byType, messages, messagesPerOperation: each } = statistics;
  const rows: (readonly [string, string])[] = [
    ['Operations', outcomesText(operations)],
    ...Object.entries(byType).map(([type, one]) => [`  ${type}`, outcomesText(one)] as const),
    ['Messages', `${number(messages.all)}, ${each.all} msgs-per-op`],
    ['  clients', number(messages.clients)],
    ['  servers', `${number(messages.servers)}, ${each.servers} msgs-per-op`],
    ['Latencies', quantilesText(statistics.latencies)],
    ['Stable latencies', quantilesText(statistics.stableLatencies)],
  ];
  const shown = rows.filter(([, text]) => text !== '');
  return table(shown, 2 + Math.max(...shown.map(([name]) => name.length)));
}

/** These flags change no run. */
const INCIDENTAL = /^(?:runs|testCount|time|jobs|out|junit|json|verbose|log\w+)$/;

/** The command whose first run has this failure. It needs no saved file. */
export function reproduceRow(
  args: readonly string[],
  { typed, regressions }: MaelstromFlags,
  firstSeed: number,
  { found, regressionFile }: SavedFailure,
  { call }: Session,
): readonly [string, string] {
  const flags = flagsText({
    ...Object.fromEntries(Object.entries(typed).filter(([name]) => !INCIDENTAL.test(name))),
    seed: String(firstSeed + (regressionFile ? 0 : (found?.run ?? 0))),
    regressions: regressionFile && regressions,
  });
  const rest = args.length === 0 ? '' : ` -- ${args.map(quoted).join(' ')}`;
  return ['Reproduce', `${call} maelstrom test${flags}${rest}`];
}

/** If a --log flag is set, repeats the run and prints its logs to standard error. */
export function printLogs(prepared: Prepared, flags: MaelstromFlags, io: Io): void {
  if (!flags.logStderr && !flags.logNetSend && !flags.logNetRecv) return;
  let world: World | null = null;
  const { hosts = [] } = prepared.world;
  const name = (actor: number) => (world ? actorName(world, actor) : hosts[actor]);
  const log = (text: string) => io.note(`${ms(world?.now ?? 0)} ${printable(text)}\n`);
  const logMessage = (verb: string, from: number, to: number, payload: unknown) => {
    const { line, command, response } = payload as Sent;
    const body = line ?? JSON.stringify(command ?? response?.value ?? payload);
    log(`${verb} ${name(from)} → ${name(to)} ${body}`);
  };
  const observer: Observer & { begin(begun: World): void } = {
    begin: (begun) => void (world = begun),
    onLog(node, { context }) {
      const text = context?.['text'];
      if (flags.logStderr && typeof text === 'string') log(`${name(node)}: ${text}`);
    },
    onSend({ from, to, payload, dropped }) {
      if (flags.logNetSend) logMessage(dropped === null ? 'send' : 'lost', from, to, payload);
    },
    beforeEvent({ kind, from, actor, payload }) {
      if (flags.logNetRecv && kind <= EventKind.response) logMessage('recv', from, actor, payload);
    },
    afterEvent() {},
  };
  runScenario(prepared, { observers: [observer] });
}

interface Sent {
  readonly line?: string;
  readonly command?: object;
  readonly response?: { readonly value?: unknown };
}
