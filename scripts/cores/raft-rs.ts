/**
 * Compiles a checkout of tikv/raft-rs 0.7 and the node around it. Its sources are read where they
 * are, under manifests of our own: its own ask for crates that Debian does not have.
 */
import { execFileSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { debianRust, root } from './toolchains.ts';

const REGISTRY = '/usr/share/cargo/registry';

const quoted = (...parts: string[]) => JSON.stringify(join(...parts));
const crate = (name: string, version: string, folder: string, rest: string) =>
  `[package]\nname = "${name}"\nversion = "${version}"\nedition = "2021"\n` +
  `[lib]\npath = ${quoted(folder, 'src/lib.rs')}\n${rest}\n`;

const node = `crate-type = ["cdylib"]
[dependencies]
schism = { path = ${quoted(root, 'sim/compiled/rust')} }
raft = { path = "raft" }
protobuf = "2"
slog = "2"
[patch.crates-io]
getrandom = { path = "getrandom" }
[profile.release]
lto = true
codegen-units = 1`;

const codec = `[features]
default = ["protobuf-codec"]
protobuf-codec = []
[dependencies]
bytes = "1"
protobuf = { version = "2", features = ["bytes"] }`;

const raft = `${codec}
raft-proto = { path = "../proto" }
fxhash = "0.2"
getset = "0.1"
rand = "0.8"
slog = "2"
thiserror = "1"`;

/** Debian's getrandom has lost its dependency on the crate wasi, of which it needs one function. */
const getrandom = '[features]\nstd = []\n[dependencies]\ncfg-if = "1"\nwasi = { path = "../wasi" }';
const wasi = `pub mod wasi_snapshot_preview1 {
    #[link(wasm_import_module = "wasi_snapshot_preview1")]
    extern "C" { pub fn random_get(to: i32, size: i32) -> i32; }
}`;

/** The option of the code generator that its messages use. */
const rustproto = `syntax = "proto2";
import "google/protobuf/descriptor.proto";
package rustproto;
extend google.protobuf.FileOptions { optional bool carllerche_bytes_for_bytes_all = 17011; }`;

export function buildRaftRs(checkout: string, work: string, out: string): void {
  const random = readdirSync(REGISTRY).find((name) => name.startsWith('getrandom-0.2')) ?? '';
  const files = {
    '.cargo/config.toml': debianRust.config,
    'Cargo.toml': crate('node', '0.0.0', join(root, 'scenarios/compiled/raft-rs'), node),
    'raft/Cargo.toml': crate('raft', '0.7.0', checkout, raft),
    'proto/Cargo.toml': crate('raft-proto', '0.7.0', join(checkout, 'proto'), codec),
    'getrandom/Cargo.toml': crate('getrandom', '0.2.99', join(REGISTRY, random), getrandom),
    'wasi/Cargo.toml': crate('wasi', '0.0.0', '.', ''),
    'wasi/src/lib.rs': wasi,
    'protos/mod.rs': 'pub mod eraftpb;',
    'protos/rustproto.proto': rustproto,
  };
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(work, name)), { recursive: true });
    // Cargo compiles again whatever was touched.
    const path = join(work, name);
    if (!existsSync(path) || readFileSync(path, 'utf8') !== text) writeFileSync(path, text);
  }
  // Panics name their files: the same on every machine.
  const paths = [root, checkout].map((folder) => `--remap-path-prefix=${folder}/=`);
  const flags = {
    CARGO_ENCODED_RUSTFLAGS: [...paths, '-Ctarget-feature=+bulk-memory'].join('\x1f'),
  };
  const env = { ...process.env, ...debianRust.env, ...flags, OUT_DIR: work };
  const run = (command: string, ...args: string[]) =>
    execFileSync(command, args, { cwd: work, env, stdio: 'pipe' });
  const { target } = debianRust;
  run('protoc', '--rust_out=protos', '-Iprotos', `-I${checkout}/proto/proto`, 'eraftpb.proto');
  run('cargo', 'build', '--quiet', '--release', '--target', target, '--target-dir', 'target');
  copyFileSync(join(work, 'target', target, 'release/node.wasm'), out);
}
