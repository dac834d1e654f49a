/** `console`, one object for everybody: it writes where the program that asks writes. */
import { Console } from 'node:console';
import { running } from '../turn.ts';
import { overlay } from './overlay.ts';

const names = [
  'log',
  'info',
  'debug',
  'dir',
  'dirxml',
  'table',
  'warn',
  'error',
  'trace',
  'assert',
];
names.push('group', 'groupCollapsed', 'groupEnd', 'count', 'countReset', 'time', 'timeEnd');
names.push('timeLog', 'timeStamp', 'clear');

const common: Record<string, unknown> = { Console };
for (const name of names) {
  common[name] = (...given: unknown[]) => running().own.console[name]?.(...given);
}
export const simulatedConsole = overlay(common);
