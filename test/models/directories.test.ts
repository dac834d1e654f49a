/** A power cut keeps any set of unsynced changes of directories that respects their order. */
import assert from 'node:assert/strict';
import { expect, test } from 'vitest';
import { NO_CONTENT, withSize } from '../../sim/programs/machine/disk/content.ts';
import * as disks from '../../sim/programs/machine/disk/disk.ts';
import type { Disk, Edit } from '../../sim/programs/machine/disk/disk.ts';
import { cleanData, withContent } from '../../sim/programs/machine/disk/file-data.ts';
import { changeNames } from '../../sim/programs/machine/disk/names.ts';
import { afterPowerCut, type Aftermath } from '../../sim/programs/machine/disk/power-cut.ts';
import {
  coveredBy,
  makeDurable,
  syncAll,
  type Covered,
} from '../../sim/programs/machine/disk/sync.ts';
import { everyOutcome, property, type Trial } from './property.ts';

const WRITE_BACK_MS = 30_000;
const JOURNAL_MS = 5000;
/** Every subset of the pending changes is tried. */
const MOST_PENDING = 4;
/** The inodes of the two directories in which the changes happen. */
const TOPS = { '/data': 5, '/tmp': 3 };
const NAMES = ['a', 'b'];

interface Change {
  readonly edits: readonly Edit[];
  /** Those that gain or lose a name. */
  readonly inodes: readonly number[];
  readonly needs: readonly Change[];
  readonly at: number;
  isDurable: boolean;
  isJournaled: boolean;
}

interface Place extends Edit {
  readonly path: string;
}

const isSameName = (a: Omit<Edit, 'inode'>, b: Omit<Edit, 'inode'>): boolean =>
  a.directory === b.directory && a.name === b.name;

function keep(change: Change): void {
  if (!change.isDurable) for (const earlier of change.needs) keep(earlier);
  change.isDurable = true;
}

/** A simulated disk, beside the list of all changes of its directories. */
class Tree {
  readonly disk = disks.newDisk();
  readonly changes: Change[] = [];
  readonly directories = new Set(Object.values(TOPS));
  now = 0;

  get pending(): Change[] {
    return this.changes.filter(({ isDurable }) => !isDurable);
  }

  /** Each possible name after these changes, with its inode or 0. */
  places(changes: readonly Change[] = this.changes): Place[] {
    const edits = changes.flatMap((change) => change.edits);
    const below = (parent: string, directory: number): Place[] =>
      NAMES.flatMap((name) => {
        const inode = edits.findLast((edit) => isSameName(edit, { directory, name }))?.inode ?? 0;
        const place = { directory, name, inode, path: `${parent}/${name}` };
        return this.directories.has(inode) ? [place, ...below(place.path, inode)] : [place];
      });
    return Object.entries(TOPS).flatMap(([path, inode]) => below(path, inode));
  }

  listing(changes: readonly Change[]): string {
    const named = this.places(changes).filter(({ inode }) => inode !== 0);
    const linksOf = (inode: number): number => named.filter((one) => one.inode === inode).length;
    return named
      .map(({ path, inode }) => `${path}=${inode}*${linksOf(inode)}`)
      .toSorted()
      .join();
  }

  /** Gives `place` an inode, or none. With `from` it is a rename. */
  change(place: Place, inode: number, from?: Place): void {
    const edits = [{ ...place, inode }, ...(from ? [{ ...from, inode: 0 }] : [])];
    const inodes = [inode, place.inode].filter((one) => one !== 0);
    const parents = edits.map(({ directory }) => directory);
    const movesDirectory = from !== undefined && this.directories.has(inode);
    const needs = this.changes.filter(
      (earlier) =>
        movesDirectory ||
        earlier.inodes.some((one) => inodes.includes(one) || parents.includes(one)) ||
        earlier.edits.some((old) => edits.some((edit) => isSameName(old, edit))) ||
        earlier.edits.some(({ directory }) => directory === place.inode),
    );
    this.changes.push({ edits, inodes, needs, at: this.now, isDurable: false, isJournaled: false });
    const freed = changeNames(this.disk, String(this.changes.length - 1), edits, this.now);
    if (freed !== null) disks.dropInode(this.disk, freed.number);
  }
}

function listingOf(disk: Disk): string {
  const paths = disks.pathsOf(disk).filter(([path]) => path.lastIndexOf('/') > 0);
  return paths
    .map(([path, { number, links }]) => `${path}=${number}*${links}`)
    .toSorted()
    .join();
}

/** Creates, removes, renames or links, if the places that it draws allow that. */
function changeSomething(trial: Trial, tree: Tree): void {
  const places = tree.places();
  const to = trial.pick(places);
  const from = trial.pick(places);
  if (places.some(({ directory, inode }) => directory === to.inode && inode !== 0)) return;
  if (from.inode === 0 && to.inode !== 0) return tree.change(to, 0);
  if (from.inode === 0) {
    const kind = trial.pick(['file', 'file', 'directory']);
    const { number } = disks.addInode(tree.disk, kind, 0, {});
    if (kind === 'directory') tree.directories.add(number);
    return tree.change(to, number);
  }
  const isDirectory = tree.directories.has(from.inode);
  if (to.inode === from.inode || to.path.startsWith(from.path)) return;
  if (to.inode !== 0 && tree.directories.has(to.inode) !== isDirectory) return;
  const isLink = !isDirectory && to.inode === 0 && trial.oneIn(3);
  tree.change(to, from.inode, isLink ? undefined : from);
}

/** Syncs a directory or a file. A change that happens during the sync is not covered. */
function syncSomething(trial: Trial, tree: Tree): void {
  const { disk, changes, pending } = tree;
  const places = tree.places();
  // A file with an unsynced name is where the journal of ext4 matters most.
  const recent = places.find((one) => one.inode === pending[0]?.inodes[0]);
  const place = recent !== undefined && trial.oneIn(2) ? recent : trial.pick(places);
  const inode = place.inode || place.directory;
  const isFile = !tree.directories.has(inode);
  const kind = { isStrict: !trial.oneIn(5), isDataOnly: trial.oneIn(2) };
  const write = isFile ? trial.pick(['none', 'overwrite', 'append']) : 'none';
  if (write !== 'none') {
    const { data } = disks.inodeOf(disk, inode);
    const { content } = data.cached;
    const written = withSize(content, content.size + Number(write === 'append'));
    disks.updateInode(disk, inode, { data: withContent(data, written, tree.now) });
  }
  const hasNewName = pending.some((one) => !one.isJournaled && one.inodes.includes(inode));
  const changesInode = write === 'append' || (write === 'overwrite' && !kind.isDataOnly);
  if (!isFile || hasNewName || changesInode) for (const one of changes) one.isJournaled = true;
  for (const one of pending) {
    if (!kind.isStrict || one.edits.some(({ directory }) => directory === inode)) keep(one);
  }
  const covered: Covered = coveredBy(disk, inode, kind);
  if (!isFile && trial.oneIn(2)) changeSomething(trial, tree);
  makeDurable(disk, covered);
  for (const [i, one] of changes.entries()) {
    if (!one.isDurable) assert.equal(i < disk.journaled, one.isJournaled);
  }
}

function wait(trial: Trial, tree: Tree): void {
  tree.now += trial.pick([1, JOURNAL_MS - 1, JOURNAL_MS, WRITE_BACK_MS - 1, WRITE_BACK_MS]);
  for (const one of tree.changes) if (tree.now - one.at >= WRITE_BACK_MS) keep(one);
}

function everyCut({ disk, now }: Tree, isExt4: boolean, isTorn = false): Aftermath[] {
  return everyOutcome((draw) => {
    const survivor = (odds: number) => (draw(odds) === 0 ? { draw, report() {} } : null);
    // The middle one of its three odds reaches every subset.
    return afterPowerCut(disk, { now, isTorn, isExt4, draw: () => 1, survivor });
  });
}

const reaches = ['ext4 keeps more', 'an order is kept', 'lost after a long uptime'];

property('every allowed tree occurs, and no other', { runs: 200, steps: 30, reaches }, (trial) => {
  const tree = new Tree();
  const { changes } = tree;
  for (let step = 0; step < trial.steps; step++) {
    const mayChange = tree.pending.length < MOST_PENDING && !trial.oneIn(3);
    (mayChange ? changeSomething : trial.pick([syncSomething, syncSomething, wait]))(trial, tree);
  }
  const subsets = everyOutcome((draw) => changes.filter((one) => one.isDurable || draw(2) === 0));
  const allowed = subsets.filter((kept) =>
    kept.every(({ needs }) => needs.every((one) => kept.includes(one))),
  );
  // The journal of ext4 keeps a prefix, which has at least what it has committed.
  const committed = changes.filter((one) => one.isJournaled || tree.now - one.at >= JOURNAL_MS);
  const onExt4 = allowed.filter(
    (kept) => kept.length >= committed.length && kept.every((one, i) => one === changes[i]),
  );
  const assertTrees = (cuts: readonly Aftermath[], expected: readonly Change[][]): void =>
    assert.deepEqual(
      new Set(cuts.map(({ disk }) => listingOf(disk))),
      new Set(expected.map((kept) => tree.listing(kept))),
    );

  const cuts = everyCut(tree, false);
  assertTrees(cuts, allowed);
  assertTrees(
    cuts.filter(({ rare }) => rare.length === 0),
    onExt4,
  );
  assertTrees(
    cuts.filter(({ losses }) => losses.length === 0),
    [changes],
  );
  assertTrees(everyCut(tree, true), onExt4);
  assertTrees(everyCut(tree, false, true), [changes]);
  assert.equal(listingOf(tree.disk), tree.listing(changes));
  trial.reach('ext4 keeps more', onExt4.length < allowed.length);
  trial.reach('an order is kept', allowed.length < subsets.length);
  trial.reach('lost after a long uptime', allowed.length > 1 && tree.now > WRITE_BACK_MS);

  const { disk, rare } = trial.pick(cuts);
  const left = new Map(disks.pathsOf(disk).map(([path, { number }]) => [path, number]));
  const lost = tree.places().filter(({ path, inode }) => inode !== 0 && left.get(path) !== inode);
  assert.deepEqual(disk.lostPaths, Object.fromEntries(lost.map(({ path }) => [path, true])));
  assert.equal(disk.inodeCount, new Set(left.values()).size + 1);
  for (const { code, ...about } of rare) {
    const change = changes[Number((about as { change: string }).change)] as Change;
    assert.equal(code, committed.includes(change) ? 'lost-name' : 'reordered-names');
  }

  // What a power cut has left is durable.
  Object.assign(tree.disk, disk);
  assert.deepEqual(
    everyCut(tree, false).map((again) => listingOf(again.disk)),
    [listingOf(disk)],
  );
});

function create(
  disk: Disk,
  directory: number,
  name: string,
  more: Partial<disks.Inode> = {},
): number {
  const { number } = disks.addInode(disk, 'file', 0, more);
  changeNames(disk, `creation of ${name}`, [{ directory, name, inode: number }], 0);
  return number;
}

const harshest = { now: 0, isTorn: false, isExt4: false, draw: () => 0, survivor: () => null };

test.each([
  ['a', 'the creation of a'],
  [
    'abcde',
    'the creation of a, the creation of b, the creation of c, the creation of d' +
      ' and the creation of e',
  ],
  [
    'abcdef',
    'the creation of a, the creation of b, 2 others, the creation of e and the creation of f',
  ],
])('the loss of the files %s is reported', (names, list) => {
  const disk = disks.newDisk();
  for (const name of names) create(disk, disks.ROOT, name);
  const text = `has lost ${list} (the directory was not synced)`;
  expect(afterPowerCut(disk, harshest).losses).toEqual([text]);
});

test('a file system in memory loses even its synced files, and no other does', () => {
  const disk = disks.newDisk();
  const tmpfs = TOPS['/tmp'];
  disks.updateInode(disk, tmpfs, { tmpfs });
  const mounted = create(disk, tmpfs, 'mounted');
  expect(afterPowerCut(disk, harshest).losses).toEqual([]);
  create(disk, tmpfs, 'a', { tmpfs });
  const kept = create(disk, TOPS['/data'], 'a');
  syncAll(disk);
  const after = afterPowerCut(disk, harshest);
  expect(listingOf(after.disk)).toBe(`/data/a=${kept}*1,/tmp/mounted=${mounted}*1`);
  expect(after.losses).toEqual(['has lost its files in /tmp, which is only in memory']);
});

test('the latest 32 MiB of deleted files can come back', () => {
  const disk = disks.newDisk();
  const directory = TOPS['/data'];
  const data = cleanData(withSize(NO_CONTENT, 16 * 1024 * 1024));
  for (const name of 'abcd') create(disk, directory, name, { data });
  syncAll(disk);
  for (const name of 'abcd') changeNames(disk, 'deletion', [{ directory, name, inode: 0 }], 0);
  expect(listingOf(afterPowerCut(disk, harshest).disk)).toBe('/data/c=8*1,/data/d=9*1');
});
