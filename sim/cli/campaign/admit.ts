/** Which files a worker loads for a campaign that it finds on a queue. */
import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { CampaignError, type Manifest } from '../../campaign/index.ts';
import { codeNamedIn, outsideProject } from '../../registry/index.ts';
import { printable } from '../../values/index.ts';
import { isFile } from '../terminal/index.ts';

/** The code that its scenarios name. Throws at files outside the project. */
export function admittedFiles({ id, targets }: Manifest, allowsOutside: boolean): string[] {
  const refuseOutside = (paths: string[]) => {
    const outside = allowsOutside ? [] : outsideProject(paths);
    if (outside.length === 0) return paths;
    throw new CampaignError(
      `campaign ${id} names files outside this project: ${printable(outside.join(', '))}\n` +
        'If you trust whoever can write to the queue, add --allow-outside.',
    );
  };
  const scenarios = refuseOutside(targets.map(({ file }) => resolve(file))).filter(isFile);
  const code = scenarios.flatMap((file) => codeNamedIn(readFileSync(file, 'utf8'), file));
  return refuseOutside([...new Set(code)]);
}
