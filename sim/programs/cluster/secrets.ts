/** Finds the secrets of programs, however they are named, so that reports mask them. */
import { dirname, join, resolve } from 'node:path';
import { isFilePath, type ProgramsConfig } from '../../scenario/index.ts';
import { isFile, rememberSecrets, secretsAmong } from '../../support/io/index.ts';
import { rememberSecretsInTest } from '../../support/io/index.ts';
import { projectOf } from '../linux/index.ts';
import { secretsInText } from './secrets-in-text.ts';

/** Most of `env` is settings that a story must show, so a secret needs such a name and a length. */
const SECRET_NAME = /(?:pass(?:word|wd|phrase)?|_pwd|secret|token|key|key_base|credentials?)$/i;
const SHORTEST = 8;
/** As a flag, `--key` mostly names an item of a store. */
const SECRET_FLAG = /^(-[\w.-]*(?:pass(?:word|wd|phrase)?|secret|token))(?:=(.*))?$/is;
/** No variable can have this name, so no saved failure refers to it. */
const OF_START = 'start: secret';

/** The names and values in `--password=value` and `--password value`. */
function secretFlags(args: readonly string[]): [name: string, value: string][] {
  return args.flatMap((argument, i) => {
    const [, name, value = args[i + 1] ?? ''] = SECRET_FLAG.exec(argument) ?? [];
    return name === undefined || value.startsWith('-') ? [] : [[name, value]];
  });
}

export function secretsOfStart({ start }: ProgramsConfig[string]): string[] {
  const { args = [], files = {}, init = [], ready = [] } = start ?? {};
  const texts = [...args, ...init.flat(), ...ready.map(({ send = '' }) => send)];
  return [
    ...init.flatMap(secretFlags).map(([, value]) => value),
    ...texts.flatMap((text) => secretsInText(text)),
    ...Object.entries(files).flatMap(([path, text]) => secretsInText(text, path)),
  ].filter(({ length }) => length >= SHORTEST);
}

export async function rememberSecretsOf(programs: ProgramsConfig, folder: string): Promise<void> {
  const [hosts, configs] = [Object.keys(programs), Object.values(programs)];
  const given = configs.flatMap(({ env, args, start }) => [
    ...Object.entries(start?.env ?? {}),
    ...Object.entries(env),
    ...secretFlags([...(start?.args ?? []), ...args]),
  ]);
  const named = given.filter(([name, { length }]) => SECRET_NAME.test(name) && length >= SHORTEST);
  const ofStart = configs.flatMap(secretsOfStart).map((value) => [OF_START, value] as const);
  rememberSecretsInTest(secretsAmong([...named, ...ofStart], hosts));
  const files = configs
    .flatMap(({ run, next }) => (isFilePath(run) ? [run, ...next] : next))
    .map((file) => dirname(resolve(folder, file)))
    .flatMap((home) => [home, projectOf(home) ?? home])
    .map((home) => join(home, '.env'))
    .filter(isFile);
  if (files.length === 0) return;
  const { readDotenv } = await import('../compose/index.ts');
  for (const file of new Set(files))
    rememberSecrets(secretsAmong(Object.entries(readDotenv(file)), hosts));
}
