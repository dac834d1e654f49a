/** Runs every example in every command's help through a shell, and checks its exit code. */
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { delimiter, join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { createProgram } from '../../../sim/cli/program.ts';
import { processIo } from '../../../sim/cli/terminal/index.ts';
import { temporaryFolder, tinyScenario } from '../../cli/harness.ts';
import { amount } from '../../helpers/amount.ts';
import { RAFT_RUNS, shortened } from '../install/journey.ts';

const root = temporaryFolder();
const built = resolve('dist/sim/cli/main.js');
const node = (name: string) => `import '${resolve(`test/maelstrom/nodes/${name}.ts`)}';\n`;

/** The user's own files that the examples refer to. */
const files: Readonly<Record<string, string>> = {
  'three-nodes.yaml': 'name: three nodes\nprotocol: raft\ncluster_config: { nodes: 3 }\n',
  'buggy.yaml': tinyScenario('mutants: [vote-not-persisted]\n'),
  'scenarios/own.yaml': tinyScenario(),
  'context.yaml': `problem_type: consensus
cluster_config: { nodes: 3 }
consistency_requirement: linearizable
`,
  'history.edn': `{:process 0 :type :invoke :f :write :value 1}
{:process 0 :type :ok :f :write :value 1}
{:process 1 :type :invoke :f :read :value nil}
{:process 1 :type :ok :f :read :value 1}
`,
  'server.js': `require('node:http').createServer((_, response) => response.end()).listen(80);`,
  'echo.js': node('simple'),
  'raft.js': node('raft'),
};

function project(): string {
  const folder = mkdtempSync(join(root, 'project-'));
  for (const name of ['bin', 'scenarios', '.config/fish']) {
    mkdirSync(join(folder, name), { recursive: true });
  }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  const script = `#!/bin/sh\nexec "${process.execPath}" "${built}" "$@"\n`;
  writeFileSync(join(folder, 'bin/schism'), script, { mode: 0o755 });
  return folder;
}

/** A viewer runs until Ctrl-C, so it gets one as soon as it says so. */
function shell(line: string, cwd: string): Promise<{ code: number | null; output: string }> {
  const PATH = `${join(cwd, 'bin')}${delimiter}${process.env['PATH']}`;
  const env = { ...process.env, PATH, HOME: cwd, SCHISM_SEED: '1', NO_COLOR: '1' };
  const child = spawn('bash', ['-c', line], { cwd, env, stdio: ['ignore', 'pipe', 'pipe'] });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      if (chunk.includes('Ctrl-C to stop the server')) child.kill('SIGINT');
    });
  }
  return new Promise((done) => child.on('close', (code) => done({ code, output })));
}

const commands = createProgram(processIo()).commands.map((command) => command.name());
/** This has no examples in its help. */
const withoutExamples = ['init'];

/** An example with few runs. A search needs more than the others to be conclusive. */
function brief(line: string): string {
  if (line === 'schism try') return `${line} --runs 4`;
  if (!line.includes('--runs ')) return line.replace(/--seeds \d+/, '--seeds 1');
  return shortened(line, /^schism (?:search|campaign)/.test(line) ? RAFT_RUNS : 4);
}

/** A search that two helps show runs once. No other example reads its files. */
const searched = new Set<string>();

test.each(['', ...commands.filter((name) => !withoutExamples.includes(name))])(
  'the examples of `schism %s --help` work',
  async (name) => {
    const folder = project();
    const { output: help } = await shell(`schism ${name} --help`, folder);
    expect(help).toMatch(/^Usage: [^]*^Options:[^]*^Examples:/m);
    const examples = [...help.matchAll(/^((?: {2}# .*\n)+) {2}(.+)/gm)];
    const section = help.split(/^(?=\S)/m).find((text) => text.startsWith('Examples:'));
    const shown = section?.match(/(?<=^ {2})[^#\s].*/gm);
    expect(examples.map(([, , line]) => line)).toEqual(shown);
    for (const [, text = '', line = ''] of examples) {
      const expected = /exit[\s#]+code[\s#]+(\d+)/.exec(text)?.[1] ?? '0';
      if (searched.has(`${expected} ${line}`)) continue;
      if (line.startsWith('schism search')) searched.add(`${expected} ${line}`);
      const { code, output } = await shell(amount(brief(line), line), folder);
      const wanted = output.includes('Ctrl-C to stop the server') ? 130 : Number(expected);
      expect(code, `${line}\n${output.slice(-2000)}`).toBe(wanted);
    }
  },
);
