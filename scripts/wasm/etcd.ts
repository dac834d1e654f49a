/** Compiles etcd's Raft library, as Debian installs it, and the node that wraps it. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { missingGo, root } from './toolchains.ts';

/** Debian's Go libraries are sources in one tree, without modules. */
const GOCODE = '/usr/share/gocode';

export function missingForEtcd(): string | null {
  const hasEtcd = existsSync(join(GOCODE, 'src/go.etcd.io/etcd/raft/rawnode.go'));
  const steps = [hasEtcd ? null : 'apt-get install golang-etcd-server-dev', missingGo()];
  return steps.filter((step) => step !== null).join(', and ') || null;
}

export function buildEtcd(): void {
  const own = join(root, 'out/wasm/gopath');
  rmSync(own, { recursive: true, force: true });
  mkdirSync(join(own, 'src'), { recursive: true });
  cpSync(join(root, 'sim/compiled/go'), join(own, 'src/schism'), { recursive: true });
  cpSync(join(root, 'scenarios/compiled/etcd'), join(own, 'src/node'), { recursive: true });
  const env = {
    ...process.env,
    GOOS: 'wasip1',
    GOARCH: 'wasm',
    GOPATH: `${own}:${GOCODE}`,
    GO111MODULE: 'off',
    GOTOOLCHAIN: 'local',
  };
  const out = join(root, 'out/wasm/etcd.wasm');
  const args = ['build', '-buildmode=c-shared', '-trimpath', '-o', out, 'node'];
  execFileSync('go', args, { env, stdio: 'pipe' });
}
