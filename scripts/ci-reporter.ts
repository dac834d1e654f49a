/**
 * A reporter for Vitest. It prints a file's failures as soon as the file ends, and the run's
 * processor time at the end. It appends each result to `--outputFile`, for ci-summary.mjs.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import type { Reporter, TestCase, TestModule, Vitest } from 'vitest/node';
import { reasonToSkip } from '../test/helpers/skips.ts';

export default class CiReporter implements Reporter {
  private results: string | null = null;

  onInit({ config, projects }: Vitest): void {
    if (typeof config.outputFile === 'string') this.results = config.outputFile;
    const tiers = projects.map(({ name }) => name).join(' and ');
    const tests = `${tiers} tests on Node ${process.versions.node}`;
    // A worker's time counts only once it has exited.
    process.on('exit', () => {
      const line = timeText(tests);
      console.log(line);
      this.record(`time ${line}`);
    });
  }

  onTestModuleEnd(file: TestModule): void {
    const { relativeModuleId: path, project, children } = file;
    for (const suite of [file, ...children.allSuites()]) {
      const errors = suite.errors();
      if (errors.length > 0) this.fail(`${path}, outside of its tests`, errors);
    }
    for (const test of children.allTests()) this.judge(path, test);
    const { collectDuration, duration } = file.diagnostic();
    this.record(
      `seconds ${((collectDuration + duration) / 1000).toFixed(1)} ${project.name} ${path}`,
    );
  }

  /** Vitest fails a run for such an error, although every test has passed. */
  onTestRunEnd(_files: readonly TestModule[], unhandled: readonly { message: string }[]): void {
    for (const error of unhandled) this.fail(`outside of any test: ${error.message}`, []);
  }

  private judge(path: string, test: TestCase): void {
    const name = `${path} > ${test.fullName}`;
    const { state, errors = [] } = test.result();
    const reason = state === 'skipped' ? reasonToSkip(path, test.fullName) : undefined;
    if (state === 'passed') this.record(`passed ${name}`);
    else if (state === 'failed') this.fail(name, errors);
    else if (reason !== undefined) this.record(`skipped ${name}: ${reason}`);
    else this.record(`failed ${name}: it did not run, and test/helpers/skips.ts does not list it`);
  }

  private fail(name: string, errors: readonly { message: string; diff?: string }[]): void {
    const messages = errors.flatMap(({ message, diff }) => (diff ? [message, diff] : [message]));
    console.log([`FAILED ${name}`, ...messages].join('\n'));
    this.record(`failed ${name}`);
  }

  private record(line: string): void {
    if (this.results !== null) appendFileSync(this.results, `${line.replaceAll('\n', ' ')}\n`);
  }
}

function timeText(tests: string): string {
  const real = `The ${tests} took ${Math.round(process.uptime())} s`;
  if (!existsSync('/proc/self/stat')) return `${real}; processor time is measured only on Linux`;
  const stat = readFileSync('/proc/self/stat', 'utf8');
  // The fields utime, stime, cutime and cstime, in hundredths of a second.
  const ticks = stat.slice(stat.lastIndexOf(')')).split(' ').slice(12, 16);
  const used = Math.round(ticks.reduce((sum, one) => sum + Number(one), 0) / 100);
  return `${real}, and ${used} processor seconds`;
}
