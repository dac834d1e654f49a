/** `schism maelstrom test`: builds a scenario from the flags, runs it and prints the result. */
import { basename } from 'node:path';
import { statisticsOf } from '../../programs/maelstrom/index.ts';
import { checkPlace, failuresText, integerSeed, outcomeText } from '../../pipeline/index.ts';
import { coveredIn, summaryOf, verdictText, withOptions } from '../../pipeline/index.ts';
import { catalogue } from '../../load/registry/index.ts';
import { coveredText } from '../../evidence/index.ts';
import { openScenario } from '../../load/run/index.ts';
import type { MaelstromConfig } from '../../scenario/index.ts';
import { count } from '../../report/story/index.ts';
import { widthOf } from '../../support/io/index.ts';
import { InputError, MOST_RUNS, optionsOf, wholeNumber } from '../input/index.ts';
import { attempts, chooseSeed, table, type ExitCode, type Session } from '../terminal/index.ts';
import { exitCodeOf, testInTerminal, withJunit } from '../testing/index.ts';
import type { MaelstromFlags } from './flags.ts';
import { LastRun } from './last-run.ts';
import { printLogs, reproduceRow, statisticsText } from './report.ts';
import { scenarioOf } from './scenario.ts';

const defaultBudget = { runs: 1, work: Infinity };

/** Returns the exit code. */
export async function maelstromCommand(
  args: string[],
  flags: MaelstromFlags,
  session: Session,
): Promise<ExitCode> {
  const about = { file: flags.bin ?? '', name: flags.workload };
  const work = () => testNode(args, flags, session);
  return exitCodeOf(await withJunit(flags.junit, about, session.io, work));
}

async function testNode(
  args: string[],
  flags: MaelstromFlags,
  session: Session,
): ReturnType<typeof testInTerminal> {
  const { io, paint } = session;
  const began = io.clock();
  const problems: string[] = [];
  const attempt = attempts(problems);
  const text = scenarioOf(args, flags, problems);
  // Maelstrom's --bin names the node, and not a server.
  const options = optionsOf({ maxFailures: '1', ...flags, bin: undefined }, problems);
  const { testCount } = flags;
  if (testCount !== undefined) {
    if (flags.runs !== undefined) problems.push('--runs: is the same as --test-count; remove one');
    options.runs = attempt(() => wholeNumber('--test-count', testCount, MOST_RUNS)) ?? undefined;
  }
  const chosen = attempt(() => chooseSeed(flags.seed, undefined, io.env['SCHISM_SEED']));
  if (text === null || problems.length > 0 || chosen === null) throw new InputError([], problems);
  const file = flags.bin as string;
  const opened = await openScenario(text, 'maelstrom.yaml', catalogue);
  if (!opened.ok) throw new InputError([], [...new Set(opened.problems.map((one) => one.message))]);
  const subject = withOptions(opened.open, options, '--');
  const config = subject.scenario.maelstrom as MaelstromConfig;
  const seed = String(integerSeed(chosen) >>> 0);
  const name = `${basename(file).replace(/\.\w+$/, '')}-${config.workload}-${seed}`;
  const owner = { command: 'search', seed, file, options: [subject.text, flags.regressions] };
  const place = { name, out: flags.out, owner };
  checkPlace(place, file);
  const head = `${file} · ${config.workload} · ${count(config.node_count, 'node')} · seed ${seed}`;
  if (flags.json) io.note(`${head}\n`);
  else io.print(`${paint.bold(head)}\n\n`);

  const target = { file, subject, seed, hasConsecutiveSeeds: true };
  const lastRun = new LastRun(target);
  const { probes, afterwards } = lastRun;
  const command = { defaultBudget, target, options, place, began, probes, afterwards };
  const tested = await testInTerminal(command, session);
  const { totals, failures, verdict } = tested;
  const last = lastRun.world;
  if (last !== undefined) printLogs(subject.prepare(last.config.seed), flags, io);
  const statistics = last === undefined ? null : statisticsOf(last, config);
  const [saved = null] = failures;
  const rows = saved === null ? [] : [reproduceRow(args, flags, Number(seed), saved, session)];
  if (flags.json) {
    io.note(table(rows));
    const valid = { passed: true, failed: false, inconclusive: 'unknown', interrupted: 'unknown' }[
      verdict.outcome
    ];
    const summary = summaryOf(target, { totals, saved, verdict });
    io.print(`${JSON.stringify({ valid, ...summary, statistics })}\n`);
  } else {
    const of = totals.runs > 1 ? `  The last of ${totals.runs} runs:\n` : '';
    // The statistics are not those of the shrunk run, which the report of a failure tells.
    const showsStatistics = saved === null || session.isVerbose === true;
    if (statistics !== null && showsStatistics) io.print(`${of}${statisticsText(statistics)}\n`);
    const more = totals.runs === 1 ? '; use --test-count 100 to try more seeds' : '';
    const covered = coveredIn(target, totals);
    const isOff = flags.workload === 'lin-kv' && covered.raftRuns === undefined;
    const raft = isOff ? "; Raft's five invariants were off" : '';
    const done = count(covered.runs, 'run');
    const passed = `${outcomeText('passed', session)}: no violation in ${done}`;
    io.print(failuresText(failures, session, { firstSeed: Number(seed), verdict, rows }));
    if (saved === null) io.print(`${verdictText(verdict, passed + more, session)}\n`);
    if (saved === null && verdict.outcome === 'passed')
      io.print(table([['Covered', coveredText(covered) + raft]], undefined, widthOf(session)));
    // An error that ends only one thread or task shows as a timeout.
    if (verdict.outcome === 'inconclusive' && flags.logStderr === undefined)
      io.print('  --log-stderr prints what the nodes log, such as the error of a handler\n');
  }
  return tested;
}
