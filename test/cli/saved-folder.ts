/** A folder with small scenarios whose files compete for the same names. */
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, expect } from 'vitest';
import { readTrace } from '../../sim/trace/index.ts';
import { cli, temporaryFolder, type Result, type World } from './harness.ts';

const RAFT = 'protocol: raft\ncluster_config: { nodes: 3 }\nduration: 500ms\nseed: 7\n';

/** Only a search finds the first bug. A single run shows the second, which breaks another rule. */
export const SCENARIOS = {
  'raft.yaml': `${RAFT}mutants: [vote-skip-log-check]\n`,
  'other/raft.yaml': `${RAFT}mutants: [quorum-half]\nfaults: [{ at: 0ms, isolate: n1 }]\n`,
};

/** Returns a function that makes a new such folder the working directory of the current test. */
export function savedFolders(): () => void {
  const root = process.cwd();
  const parent = temporaryFolder();
  afterEach(() => process.chdir(root));
  return () => {
    process.chdir(mkdtempSync(join(parent, 'project-')));
    mkdirSync('other');
    for (const [path, text] of Object.entries(SCENARIOS)) writeFileSync(path, text);
  };
}

/** Runs a line as it was printed, in one thread. */
export function typed(line: string, world?: World): Promise<Result> {
  const args = line
    .replace(/^.*schism /, '')
    .replaceAll(/['"]/g, '')
    .split(' ');
  return cli(['search', 'shrink'].includes(args[0] ?? '') ? [...args, '-j1'] : args, world);
}

const unsealed = (text = ''): string => text.replace(/^# Schism wrote this .*\n/m, '');

/** Each page and scenario in `out` is that of the trace beside it. */
export function expectMatchingFiles(): void {
  for (const name of existsSync('out') ? readdirSync('out') : []) {
    const [, stem, ending] = /^(.*)\.(html|yaml)$/.exec(name) ?? [];
    if (stem === undefined) continue;
    const { trace } = readTrace(readFileSync(`out/${stem}.msgpack`));
    const text = readFileSync(`out/${name}`, 'utf8');
    if (ending === 'yaml') expect(unsealed(text), name).toBe(unsealed(trace?.header.scenario.text));
    else {
      const embedded = gunzipSync(Buffer.from(/"data":"([^"]+)"/.exec(text)?.[1] ?? '', 'base64'));
      expect(embedded.includes(trace?.footer?.hash ?? 'no hash'), name).toBe(true);
    }
  }
}
