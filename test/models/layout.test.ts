/** The paths that a container starts with equal a map in which the first use of a path wins. */
import assert from 'node:assert/strict';
import { bytesOf } from '../../sim/programs/machine/disk/content.ts';
import { newDisk, pathsOf, type Inode } from '../../sim/programs/machine/disk/disk.ts';
import { withLayout, type Placed } from '../../sim/programs/machine/disk/layout.ts';
import { property, range } from './property.ts';

type Tree = Map<string, Omit<Placed, 'path'>>;

const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(`${folder}/`);

function place(tree: Tree, { path, ...content }: Placed): void {
  for (let end = path.indexOf('/', 1); end > 0; end = path.indexOf('/', end + 1)) {
    const parent = path.slice(0, end);
    const { target, bytes } = tree.get(parent) ?? {};
    if (target !== undefined) return place(tree, { ...content, path: target + path.slice(end) });
    if (bytes !== undefined) return;
    tree.set(parent, {});
  }
  if (content.target !== undefined && isWithin(content.target, path)) return;
  const known = tree.get(path);
  const hasEntries =
    isWithin(path, '/app') || [...tree.keys()].some((one) => one.startsWith(`${path}/`));
  const isEmptyDirectory = !known?.target && !known?.bytes && !hasEntries;
  if (known === undefined || (content.target && isEmptyDirectory)) tree.set(path, content);
}

function contentOf({ kind, target, data }: Inode): Omit<Placed, 'path'> {
  if (kind === 'directory') return {};
  return kind === 'link' ? { target } : { bytes: bytesOf(data.durable.content) };
}

property('a layout follows links, and replaces no content', { runs: 100, steps: 12 }, (trial) => {
  const layout = range(1, trial.steps).map((step): Placed => {
    const below = range(1, trial.below(3)).map(() => trial.pick(['/a', '/b']));
    const path = trial.pick(['/app', '/data', '/new']) + below.join('');
    const target = trial.oneIn(5) && below.length === 0 ? `${path}/a` : `/volume${step}`;
    return { path, ...trial.pick([{}, { target }, { bytes: Buffer.of(step) }]) };
  });
  const disk = newDisk();
  const tree: Tree = new Map(['/app', '/data', '/root', '/tmp'].map((path) => [path, {}]));
  for (const one of layout) place(tree, one);
  const paths = pathsOf(withLayout(disk, layout));
  assert.deepEqual(new Map(paths.map(([path, inode]) => [path, contentOf(inode)])), tree);
  for (const [path, { kind, shipped, links }] of paths) {
    assert.equal(shipped, kind === 'directory' && isWithin(path, '/app') ? path : null);
    assert.equal(links, 1);
  }
  assert.equal(pathsOf(disk).length, 4);
});
