/** A new command, exported function or frontend needs a column, or a reason here to have none. */
import { readdirSync } from 'node:fs';
import type { Command } from 'commander';
import * as main from 'schism';
import * as property from 'schism/property';
import { expect, test } from 'vitest';
import { createProgram } from '../../../sim/cli/program.ts';
import type { Io } from '../../../sim/cli/terminal/index.ts';
import { columns } from './entry-points.ts';

const otherCommands = {
  'it runs no code under test': [
    'validate',
    'list',
    'schema',
    'init',
    'completion',
    'check',
    'maelstrom serve',
  ],
  'it reads or repeats a stored run': [
    'replay',
    'explain',
    'shrink',
    'view',
    'trace info',
    'trace diff',
    'trace export',
    'trace refresh',
  ],
  'it continues or reads what `campaign start` began': [
    'campaign resume',
    'campaign work',
    'campaign status',
    'campaign list',
    'campaign report',
    'campaign merge',
  ],
  'it tests only built-in protocols': ['mutants', 'advise'],
  'it explains a failure that is already known': ['doctor'],
};

const otherExports = {
  'it runs no code under test': ['historyMatchers', 'NoEffect'],
  'it is an input of a property': ['subject'],
  'it is a part of `schedules` or `scenarios`': [
    'runMatchers',
    'plugin',
    'reporter',
    'reportingTo',
  ],
  'it only gives a program its type': ['program'],
  'it repeats a stored run': ['assertFixed'],
};

function known(
  field: 'command' | 'exported' | 'frontend',
  others: Record<string, string[]> = {},
): Set<string> {
  const tested = columns.flatMap(([, entryPoint]) => entryPoint[field] ?? []);
  return new Set([...tested, ...Object.values(others).flat()]);
}

function namesOf(command: Command): string[] {
  if (command.commands.length === 0) return [command.name()];
  return command.commands.flatMap(namesOf).map((name) => `${command.name()} ${name}`);
}

test('the table has every command', () => {
  const commands = createProgram({} as Io).commands.flatMap(namesOf);
  expect(new Set(commands)).toEqual(known('command', otherCommands));
});

test('the table has every export of schism and schism/property', () => {
  expect(new Set(Object.keys({ ...main, ...property }))).toEqual(known('exported', otherExports));
});

test('the table has every frontend', () => {
  const entries = readdirSync('sim/frontends', { withFileTypes: true });
  const folders = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name);
  const others = { 'it gives no verdict of a test': ['advice', 'vitest'] };
  expect(new Set(folders)).toEqual(known('frontend', others));
});
