/** The generated listings that the site appends to some pages. */
import { existsSync, readdirSync } from 'node:fs';
import { join, sep } from 'node:path';
import { tracesIn } from '../../sim/cli/list/traces.ts';

/** Markdown, by the path of the page; its links are followed like the page's own. */
export const appendices: Readonly<Record<string, (root: string) => string>> = {
  'CONTRIBUTING.md': simFolders,
  'docs/scenarios.md': protocolFolders,
  'traces/README.md': regressionTraces,
};

/** The package has only some of these READMEs, so only the site links to all of them. */
function simFolders(root: string): string {
  const links = ['', ...readdirSync(join(root, 'sim'), { recursive: true, encoding: 'utf8' })]
    .map((name) => join('sim', name))
    .filter((folder) => existsSync(join(root, folder, 'README.md')))
    .map((folder) => folder.replaceAll(sep, '/'))
    .map((folder) => `- [${folder}](${folder})\n`);
  return `\n## The simulator's folders\n\n${links.join('')}`;
}

function protocolFolders(root: string): string {
  const links = readdirSync(join(root, 'protocols'), { withFileTypes: true })
    .filter((one) => one.isDirectory() && one.name !== 'common')
    .map(({ name }) => `- [${name}](../protocols/${name})\n`);
  return `\n## All protocols\n\n${links.join('')}`;
}

function regressionTraces(root: string): string {
  return tracesIn(join(root, 'traces'))
    .map(({ name, protocol, text, sources, remark = '' }, i, all) => {
      const heading = protocol === all[i - 1]?.protocol ? '' : `\n## ${protocol}\n\n`;
      const link = `[${name}](${protocol}/${name}.msgpack)`;
      return `${heading}- **${link}**: ${text} Sources: ${sources.join('; ')}. ${remark}\n`;
    })
    .join('');
}
