/** Recognises the image that the project itself publishes. */
import { dirname, join } from 'node:path';
import { isFile } from '../../../support/io/index.ts';
import type { Service } from '../file/service.ts';
import { readText } from '../findings.ts';
import { repositoryOf, standInFor, unsupportedIn } from './stand-ins.ts';

const BY_NPM = 'FROM node\nWORKDIR /app\nCOPY . .\nCMD ["npm", "start"]';

/** `shop` of `@acme/shop-server`, and of `https://example.com/acme/shop.git`. */
const stemOf = (name: string): string =>
  repositoryOf(name.replace(/^@/, ''))
    .replace(/\.git$/, '')
    .replace(/-(?:server|api|backend|app|monorepo)$/, '');

function namesIn(folder: string): string[] {
  try {
    const { name, repository } = JSON.parse(readText(join(folder, 'package.json')) ?? '') as {
      name?: unknown;
      repository?: { url?: unknown };
    };
    return [name, repository, repository?.url].filter((one) => typeof one === 'string').map(stemOf);
  } catch {
    return [];
  }
}

/** The ways to build the service's image from the project, the likeliest first. */
export function ownBuilds({ image, build }: Service, folder: string): Service['build'][] {
  if (image === undefined || build !== undefined) return [];
  if (standInFor(image) ?? unsupportedIn(image) ?? repositoryOf(image) === 'node') return [];
  // A Compose file is often in a folder of its own, such as `docker`.
  const context = isFile(join(folder, 'package.json')) ? folder : dirname(folder);
  const stem = stemOf(image.replace(/\/(?:server|api|backend|app)(?=[:@]|$)/, ''));
  if (![stem, stemOf(image)].some((one) => namesIn(context).includes(one))) return [];
  return [
    ...(isFile(join(context, 'Dockerfile')) ? [{ context }] : []),
    { context, dockerfile_inline: BY_NPM },
  ];
}
