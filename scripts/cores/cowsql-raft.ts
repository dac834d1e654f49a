/** Compiles a checkout of cowsql/raft, without its I/O, and the node around it. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { clang, root } from './toolchains.ts';

const sources = `byte client compress configuration convert election entry err heap membership
  message progress random raft recv recv_append_entries recv_append_entries_result
  recv_install_snapshot recv_request_vote recv_request_vote_result recv_timeout_now replication
  restore state timeout tracing trail`.split(/\s+/);

export function buildCowsqlRaft(checkout: string, work: string, out: string): void {
  // All that its configure script would do.
  const header = readFileSync(join(checkout, 'include/raft.h.in'), 'utf8');
  mkdirSync(join(work, 'include'), { recursive: true });
  writeFileSync(join(work, 'include/raft.h'), header.replace('@enable_v0@', 'no'));
  const files = sources.map((name) => join(checkout, `src/${name}.c`));
  const node = join(root, 'scenarios/compiled/cowsql-raft/node.c');
  // Assertions name their files: the same on every machine.
  const paths = [root, checkout].map((folder) => `-ffile-prefix-map=${folder}/=`);
  const flags = ['--target=wasm32-wasi', '-mexec-model=reactor', `-I${join(work, 'include')}`];
  clang([...flags, '-flto', '-msimd128', ...paths, node, ...files], out);
}
