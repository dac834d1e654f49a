/** Modules that only the simulated disk has: those that a program wrote, or reaches by a link. */
import { posix } from 'node:path';
import { bytesOf, type Content } from '../../../machine/disk/content.ts';
import { entryOf, inodeOf, ROOT } from '../../../machine/disk/disk.ts';
import { running } from '../../runtime.ts';
import { packagedContent, packagedKind } from './packaged.ts';
import { contentOf, find, lookUp, ownMap } from './tree.ts';
import { refusal } from '../refusal.ts';
import type { Source } from '../running.ts';

const ENDINGS = ['', '.js', '.json', '/index.js'];

/** `from` is the place of the file that asks for `name`. */
export function findOnDisk(name: string, from: string): Source | null {
  const sources = running().startOptions.shared?.sources;
  if (sources === undefined || !/^(?:[./]|file:\/\/)/.test(name)) return null;
  const stem = posix.resolve(posix.dirname(from), name.replace(/^file:\/\//, ''));
  const file = ENDINGS.map((one) => stem + one).find((one) => lookUp(one)?.kind === 'file');
  if (file === undefined) return null;
  const { path, inode } = find(file, 'open');
  if (inode.shipped === path) return sources.resolve(path, from);
  const written = ownMap<string, { text: string; source: Source }>('written modules');
  const text = textOf(contentOf(inode));
  if (written.get(path)?.text !== text) {
    if (/\.(?:mjs|[cm]?tsx?)$/.test(path) || /^(?:import|export)[\s{]/m.test(text)) {
      throw refusal(`${path} is not a file of the project, so it must be CommonJS or JSON`);
    }
    written.set(path, { text, source: sources.fromText(path, text) });
  }
  return written.get(path)?.source ?? null;
}

/** Whether the disk has another text than the project here. Unlike `lookUp`, it adds no inode. */
export function isOverwritten(place: string): boolean {
  const { disk } = running();
  let inode = inodeOf(disk, ROOT);
  for (const name of place.split('/').slice(1)) {
    const entry = entryOf(inode, name);
    if (entry === undefined || entry.inode === 0) return false;
    inode = inodeOf(disk, entry.inode);
  }
  if (inode.kind !== 'file' || inode.shipped !== null) return false;
  return (
    packagedKind(place) !== 'file' || textOf(contentOf(inode)) !== textOf(packagedContent(place))
  );
}

function textOf(content: Content): string {
  return Buffer.from(bytesOf(content, 0, content.size)).toString();
}
