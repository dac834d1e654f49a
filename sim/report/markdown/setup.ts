/** The part of a Markdown report that says what ran: versions, command lines and files. */
import { maskSecrets, quoted } from '../../support/io/index.ts';
import type { Trace } from '../../trace/index.ts';
import type { Appendix } from '../story/index.ts';

type Launches = Appendix['launches'];

export function versionsText({ header, footer }: Trace, launches: Launches): string {
  const host = footer?.host ?? {};
  const mutants = header.mutants.length === 0 ? '' : `, with ${header.mutants.join(', ')}`;
  const executables = new Set(launches.map(({ command }) => command[0]));
  // A hash identifies a build that has no version, such as one from a branch.
  const hashes = Object.entries(host)
    .filter(([path]) => executables.has(path) || /\/s?bin\/[^/]+$/.test(path))
    .filter(([, hash]) => hash !== 'unreadable')
    .map(([path, hash]) => `${path} has SHA-256 ${hash}`);
  return [
    ...(launches.length === 0 ? [`protocol ${header.protocol}${mutants}`] : []),
    ...new Set(launches.flatMap(({ version }) => version ?? [])),
    ...hashes,
    `Schism ${header.engine} on Node.js ${process.version}, ${process.platform} ${process.arch}`,
  ].join('\n');
}

/** Hosts that start alike share their lines. */
export function commandsText(launches: Launches): string {
  const hosts = new Map<string, string[]>();
  for (const launch of launches) {
    const text = launchText(launch);
    hosts.set(text, [...(hosts.get(text) ?? []), launch.host]);
  }
  return Array.from(hosts, ([text, names]) => `# ${names.join(', ')}\n${text}`).join('\n\n');
}

function launchText({ command, env, files }: Launches[number]): string {
  // Once it is quoted, a secret may no longer be recognized.
  const word = (text: string) => quoted(maskSecrets(text));
  const variables = Object.entries(env).map(([name, value]) => `${name}=${word(value)}`);
  const contents = Object.entries(files).map(
    ([path, text]) => `# ${path} holds:\n${text.trimEnd().replaceAll(/^/gm, '#   ')}`,
  );
  return [...contents, wrapped([...variables, ...command.map(word)])].join('\n');
}

const WIDTH = 100;

function wrapped(words: readonly string[]): string {
  const lines: string[] = [];
  for (const word of words) {
    const last = lines.at(-1);
    if (last === undefined || last.length + word.length > WIDTH) lines.push(word);
    else lines[lines.length - 1] = `${last} ${word}`;
  }
  return lines.join(' \\\n  ');
}
