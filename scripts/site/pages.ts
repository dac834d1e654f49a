/** The site's files: the README and everything that it links to, directly or indirectly. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { isFolder } from '../../sim/support/io/files.ts';
import { appendices } from './appendices.ts';

/** Matches code, which has no links, or the target of a link or link definition. */
const LINK = /^```[^]*?^```|`[^`]*`|(?<=\]\(|^\[[\w-]+\]: )([^\s)#:]+)(?=[\s)#])/gm;

/** Returns the files by their paths in the site. Throws on a broken link. */
export function pagesOf(root: string): Map<string, string | Uint8Array> {
  const files = new Map<string, string | Uint8Array>();
  add('README.md');
  return files;

  function add(target: string): string {
    const readme = posix.join(target, 'README.md');
    const path = existsSync(join(root, readme)) ? readme : target.replace(/\/$/, '');
    const place = isFolder(join(root, path)) ? `${path}/index.md` : placeOf(path);
    if (!files.has(place)) {
      // Links can form cycles.
      files.set(place, '');
      files.set(place, contentOf(path));
    }
    return `/${place.replace(/^public\//, '')}`;
  }

  function contentOf(path: string): string | Uint8Array {
    if (isFolder(join(root, path))) {
      const links = readdirSync(join(root, path)).map(
        (name) => `- [${name}](${add(`${path}/${name}`)})`,
      );
      return `# ${path}\n\n${links.join('\n')}\n`;
    }
    const bytes = readFileSync(join(root, path));
    if (isBinary(path)) return bytes;
    // The byte-order mark tells the browser the encoding if the server does not.
    if (!path.endsWith('.md')) return `\ufeff${bytes.toString()}`;
    return `${bytes.toString()}${appendices[path]?.(root) ?? ''}`
      .replaceAll(/^<!--.*-->\n/gm, '')
      .replaceAll(LINK, (all, link?: string) =>
        link === undefined ? all : add(posix.join(posix.dirname(path), link)),
      );
  }
}

const isBinary = (path: string) => /\.(?:png|svg|msgpack)$/.test(path);

/** A source file is served as plain text. */
function placeOf(path: string): string {
  // The home page has the place that a README has in any other folder.
  if (path === 'README.md') return 'overview.md';
  if (isBinary(path)) return `public/${path}`;
  return path.endsWith('.md') ? path.replace('README', 'index') : `public/${path}.txt`;
}

interface SidebarGroup {
  readonly text: string;
  readonly items: readonly { text: string; link: string }[];
}

/** A group for each part of the manual's first page, with the pages that it lists. */
export function sidebarOf(root: string): SidebarGroup[] {
  const parts = readFileSync(join(root, 'docs/README.md'), 'utf8').split(/^## /m).slice(1);
  return parts.map((part) => ({
    text: part.slice(0, part.indexOf('\n')).trim(),
    items: Array.from(part.matchAll(/^- \[(.*?)\]\((.*?)\.md\)/gm), ([, text = '', path = '']) => ({
      text,
      link: posix.join('/docs', path),
    })),
  }));
}
