/** Finds the source line of a site for a report. No run depends on it. */
import { spawnSync } from 'node:child_process';
import { basename } from 'node:path';
import { EVERY_VISIT } from '../../machine/index.ts';
import { hostBytes } from '../files/host.ts';
import { goLinesAt } from './go-lines.ts';
import type { Site } from './sites.ts';

const LIBRARY =
  /^\/rustc\/|^\/usr\/include\/|(?:^|\/src\/)(?:internal\/)?(?:sync|runtime)\/.*\.(?:go|s):/;
const latest = new Map<string, { readonly image: string; readonly site: Site }>();

export function rememberSite(host: string, image: string, site: Site): void {
  latest.set(`${host} ${site.id}`, { image, site });
}

/** Such as `node.go:41`. Null without debug information, or without `addr2line` of binutils. */
export function sourceLineOf(host: string, id: number): string | null {
  const { image, site } = latest.get(`${host} ${id % EVERY_VISIT}`) ?? {};
  if (image === undefined || site === undefined) return null;
  const address = site.address - (site.isAfter ? 1 : 0);
  const ofGo = goLinesAt(hostBytes(image), address);
  const lines = ofGo.length > 0 ? ofGo : dwarfLinesAt(image, address);
  const line = lines.find((one) => !LIBRARY.test(one)) ?? lines[0];
  return line === undefined ? null : basename(line);
}

/** With the lines into which it was inlined. */
function dwarfLinesAt(image: string, address: number): string[] {
  const args = ['--inlines', '-e', image, address.toString(16)];
  const { status, stdout } = spawnSync('addr2line', args, { encoding: 'utf8', timeout: 20_000 });
  return (status === 0 && stdout.match(/^[^?\n]+:[1-9]\d*/gm)) || [];
}
