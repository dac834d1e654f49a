/** Projects on the oldest and the newest Node, whose installs ask the registry what is current. */
import { spawnSync } from 'node:child_process';
import { delimiter, dirname, resolve } from 'node:path';
import { needs } from '../../helpers/needs.ts';
import type { Project } from './project.ts';

/** CI runs the files that use this on Node 20 (`test/helpers/sets.ts`). */
export const nodes = ['this', 'the newest'] as const;

export function onNode<Kind extends Project>(node: (typeof nodes)[number], project: Kind): Kind {
  project.env['npm_config_prefer_offline'] = 'false';
  if (node === 'this') return project;
  const platform = (...args: string[]) => spawnSync(resolve('.ci/platform'), ['newest', ...args]);
  needs('`.ci/platform newest install`', platform('installed').status === 0);
  const path = platform('node', '--print', 'process.execPath').stdout.toString();
  project.env['PATH'] = `${dirname(path)}${delimiter}${project.env['PATH']}`;
  return project;
}
