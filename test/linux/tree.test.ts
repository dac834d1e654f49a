/** Which of the host's folders a node sees. */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { expect, onTestFinished, vi } from 'vitest';
import { forgetHostFiles } from '../../sim/programs/linux/files/host.ts';
import { HOME, locate, withHostFiles } from '../../sim/programs/linux/files/tree.ts';
import { StoredDisk } from '../../sim/programs/machine/index.ts';
import { slow } from '../helpers/slow.ts';

slow('a project is visible wherever users keep one, and the state of the host is not', () => {
  const folder = fs.statSync('.');
  const everythingExists = vi.spyOn(fs, 'lstatSync').mockReturnValue(folder);
  syncBuiltinESMExports();
  forgetHostFiles();
  onTestFinished(() => {
    everythingExists.mockRestore();
    syncBuiltinESMExports();
    forgetHostFiles();
  });
  const kernel = { disk: withHostFiles(new StoredDisk().disk, []) } as never;
  const isSeen = (path: string) => locate(kernel, path).inode !== null;
  const projects = ['/home/node/app', '/run/media/disk', '/run/current-system/sw', '/app/x'];
  expect(projects.filter((path) => !isSeen(path))).toEqual([]);
  expect(['/run/secrets', '/proc/1', `${HOME}/x`, '/data/x'].filter(isSeen)).toEqual([]);
});
