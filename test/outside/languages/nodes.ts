/** The broadcast nodes of `project/`, one for each language and style, and how they are built. */
import { execFileSync, spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { debianRust, missingGo } from '../../../scripts/wasm/toolchains.ts';

interface Toolchain {
  /** The folder of the sources, in `project/`. */
  readonly sources: string;
  /** What has to be installed first; null: nothing. */
  readonly missing: string | null;
  /** A shell command that runs in a copy of the sources. */
  readonly build?: string;
}

export interface TestNode extends Toolchain {
  readonly name: string;
  readonly file: string;
  /** A frame of the stack trace that the variant `panic` prints. */
  readonly frame: RegExp;
}

const cache = process.env['XDG_CACHE_HOME'] ?? join(homedir(), '.cache');

const lacks = (command: string, remedy: string) =>
  spawnSync('sh', ['-c', `command -v ${command}`]).status === 0 ? null : remedy;

const isLinux = process.platform === 'linux' && process.arch === 'x64';
/** Every Linux executable needs the compiler, for the stepper. */
export const missingC = isLinux
  ? lacks('gcc', 'apt-get install gcc libc6-dev')
  : 'they need Linux x64';

export function isSkipped(what: string, missing: string | null): boolean {
  if (missing !== null) console.log(`NOTICE: the tests of ${what} are skipped: ${missing}`);
  return missing !== null;
}

const crates = ['tokio', 'serde-json', 'rand', 'rayon', 'env-logger'].map(
  (name) => `librust-${name}-dev`,
);
const hasCrates = spawnSync('dpkg-query', ['-s', 'cargo', ...crates]).status === 0;

const go = {
  sources: 'go',
  missing: missingGo(),
  file: 'node',
  frame: /main\.readValues/,
} as const;
const rust = {
  sources: 'rust',
  missing: hasCrates ? null : `apt-get install cargo ${crates.join(' ')}`,
  build: 'cargo build -q && mv target/debug/threads target/debug/tokio . && rm -r target',
  frame: /src\/lib\.rs:\d+/,
} as const;
const python = {
  sources: 'python',
  missing: lacks('python3', 'apt-get install python3'),
  frame: /line \d+, in read_values/,
} as const;
const web = { sources: 'web', frame: /at readValues .*state\.js/ };

export const testNodes: readonly TestNode[] = [
  { ...go, name: 'Go', build: 'CGO_ENABLED=0 go build -buildvcs=false -o node' },
  {
    ...go,
    name: 'Go with cgo',

    build: 'CGO_ENABLED=1 CC=gcc go build -buildvcs=false -o node',
  },
  { ...rust, name: 'Rust with threads', file: 'threads' },
  { ...rust, name: 'Rust with tokio', file: 'tokio' },
  { ...python, name: 'Python with threads', file: 'threads.py' },
  { ...python, name: 'Python with asyncio', file: 'tasks.py' },
  {
    name: 'Java',
    sources: 'java',
    missing: lacks('javac', 'apt-get install default-jdk-headless'),
    build: 'javac Node.java',
    file: 'run.sh',
    frame: /at Node\.readValues/,
  },
  {
    name: 'Ruby',
    sources: 'ruby',
    missing: lacks('ruby', 'apt-get install ruby'),
    file: 'run.sh',
    frame: /node\.rb:\d+:in .*read_values/,
  },
  { ...web, name: 'Deno', missing: lacks('deno', 'install Deno'), file: 'deno.js' },
  { ...web, name: 'Bun', missing: lacks('bun', 'install Bun'), file: 'bun.js' },
];

/** The executable of a node. A build is kept until its sources or its command change. */
export function built({ sources, build, file }: TestNode): string {
  const from = join(import.meta.dirname, 'project', sources);
  if (build === undefined) return join(from, file);
  const hash = createHash('sha256').update(build);
  for (const entry of readdirSync(from, { recursive: true, withFileTypes: true })) {
    if (entry.isFile()) hash.update(readFileSync(join(entry.parentPath, entry.name)));
  }
  const folder = join(cache, 'schism-test-nodes', `${sources}-${hash.digest('hex').slice(0, 16)}`);
  if (existsSync(folder)) return join(folder, file);
  const draft = `${folder}.${process.pid}`;
  try {
    cpSync(from, draft, { recursive: true });
    mkdirSync(join(draft, '.cargo'));
    writeFileSync(join(draft, '.cargo/config.toml'), debianRust.config);
    const env = { ...process.env, ...(sources === 'rust' && debianRust.env) };
    execFileSync('sh', ['-c', build], { cwd: draft, env, stdio: 'pipe' });
    // Another test file may have built the same meanwhile.
    if (!existsSync(folder)) renameSync(draft, folder);
  } finally {
    rmSync(draft, { recursive: true, force: true });
  }
  return join(folder, file);
}
