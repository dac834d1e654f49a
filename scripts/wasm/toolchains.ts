/** The Debian compilers for WebAssembly modules. */
import { execFileSync, spawnSync } from 'node:child_process';
import { chmodSync, existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const root = join(import.meta.dirname, '../..');

export type Language = 'c' | 'rust';

/** What has to be installed before a language can be compiled; null: nothing. */
export function missingFor(language: Language): string | null {
  const packages = readFileSync(join(import.meta.dirname, `${language}.packages`), 'utf8');
  const names = packages.trim().split('\n');
  const isThere = language === 'c' ? compilesC() : names.every(isInstalled);
  return isThere ? null : `apt-get install ${names.join(' ')}`;
}

/** `go:wasmexport` needs Go 1.24. */
export function missingGo(): string | null {
  const version = /go1\.(\d+)/.exec(String(spawnSync('go', ['version']).stdout))?.[1];
  return Number(version) >= 24 ? null : 'install Go 1.24 or later';
}

function isInstalled(name: string): boolean {
  const { stdout } = spawnSync('dpkg-query', ['-Wf', '${db:Status-Status}', name]);
  return String(stdout) === 'installed';
}

function compilesC(): boolean {
  const input = '#include <stdlib.h>\nint main(void) { abort(); }';
  return spawnSync('clang', ['--target=wasm32-wasi', '-xc', '-', '-o-'], { input }).status === 0;
}

/** The stack comes first, so that its overflow traps. */
function clang(args: readonly string[], out: string): void {
  const common = ['-O2', '-Wl,--stack-first', `-I${join(root, 'sim/compiled/c')}`];
  execFileSync('clang', [...common, ...args, '-o', out], { cwd: root, stdio: 'pipe' });
}

/** The small modules whose WebAssembly is committed beside their source. */
export const ownCores = [
  'scenarios/compiled/backup',
  'test/compiled/probe',
  'test/faults/table/witnesses/module',
];

export function buildOwn(core: string, out: string): void {
  const bare = ['--target=wasm32', '-nostdlib', '-mbulk-memory', '-msimd128', '-Wl,--no-entry'];
  clang([...bare, '-Wall', '-Werror', `${core}.c`], out);
  chmodSync(out, 0o644);
}

/**
 * Uses Debian's Rust even if rustup's is first in PATH, and Debian's crates instead of a registry.
 */
export const debianRust = {
  env: { PATH: `/usr/bin:${process.env['PATH'] ?? ''}`, CARGO_NET_OFFLINE: 'true' },
  target: existsSync('/usr/lib/rustlib/wasm32-wasip1') ? 'wasm32-wasip1' : 'wasm32-wasi',
  config:
    '[source.crates-io]\nreplace-with = "debian"\n' +
    '[source.debian]\ndirectory = "/usr/share/cargo/registry"\n',
};
