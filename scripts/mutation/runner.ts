/** Runs inside a worker of vitest, and keeps it alive for any number of trials. */
import { connect } from 'node:net';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { TestRunner, vi, type RunnerTask } from 'vitest';
import { startTests } from 'vitest/internal/browser';
import type { Failure, Reply, Request, TestPlace, Trial, TrialResult } from './messages.ts';

const HITS_BETWEEN_CHECKS = 4096;
const LOAD_LIMIT_MS = 15_000;

const socket = connect(process.env['SCHISM_MUTATION_SOCKET'] as string);
const reached = new Set<string>();
let active = new Set<string>();
let deadline = Infinity;
let isOverdue = false;
let hits = 0;

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1000;
}

/** Most endless loops pass a switch, and an exception costs less than a new process. */
function isMutantActive(id: string): boolean {
  if (++hits % HITS_BETWEEN_CHECKS === 0 && processorMs() > deadline) isOverdue = true;
  if (isOverdue) throw new Error('the test does not end');
  reached.add(id);
  return active.has(id);
}

function send(reply: Reply): void {
  socket.write(`${JSON.stringify(reply)}\n`);
}

function errorsIn(task: RunnerTask): { readonly message: string }[] {
  const inner = task.type === 'suite' ? task.tasks.flatMap(errorsIn) : [];
  return [...(task.result?.errors ?? []), ...inner];
}

export default class TrialRunner extends TestRunner {
  /** Vitest calls this before its only file. It returns when the script disconnects. */
  async onBeforeCollect(): Promise<void> {
    Object.assign(globalThis, { isMutantActive });
    for await (const line of createInterface(socket)) {
      const request = JSON.parse(line) as Request;
      reached.clear();
      send('load' in request ? await this.load(request.load) : await this.run(request));
    }
  }

  private async load(files: readonly string[]): Promise<TrialResult> {
    for (const file of files) await this.importFile(join(this.config.root, file), 'collect');
    return { failure: null, reached: [...reached], ms: 0 };
  }

  private async run(trial: Trial): Promise<TrialResult> {
    const { first, last = Infinity } = trial;
    let place: TestPlace = { index: first, name: null };
    let previous: RunnerTask | undefined;
    let next = 0;
    let startedMs = processorMs();
    active = new Set(trial.active);
    process.env['SCHISM_ACTIVE_MUTANTS'] = trial.active.join(',');
    deadline = startedMs + LOAD_LIMIT_MS;
    isOverdue = false;

    // A runner of its own reports nothing to vitest's main process.
    const runner = Object.assign(new TestRunner(this.config), { trace: this.trace });
    // Vitest evaluates a setup file anew each time.
    runner.importFile = (path) => this.importFile(path, 'setup');
    runner.onBeforeRunTask = async (test) => {
      if (test.mode !== 'run') return;
      const index = next++;
      if (index < first || index > last || isOverdue || previous?.result?.state === 'fail') {
        test.mode = 'skip';
        return;
      }
      previous = test;
      place = { index, name: test.name };
      send({ started: place });
      startedMs = processorMs();
      deadline = startedMs + trial.limitMs;
      await super.onBeforeRunTask(test);
    };
    const filepath = join(this.config.root, trial.file);
    const testTagsFilter = [trial.tier === 'slow' ? 'slow' : '!slow'];
    const files = await startTests([{ filepath, testTagsFilter }], runner);
    vi.restoreAllMocks();
    process.chdir(this.config.root);

    const error = files.flatMap(errorsIn)[0];
    const kind = isOverdue ? 'timeout' : 'failed';
    const failure: Failure | null = error ? { ...place, kind, message: error.message } : null;
    return { failure, reached: [...reached], ms: processorMs() - startedMs };
  }
}
