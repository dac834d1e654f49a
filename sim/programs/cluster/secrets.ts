/** Finds the secrets of programs, however they are named, so that reports mask them. */
import { dirname, join, resolve } from 'node:path';
import { isFilePath, type ProgramsConfig } from '../../scenario/index.ts';
import { isFile, rememberSecrets, secretsAmong, secretsInText } from '../../support/io/index.ts';
import { isPassword, rememberSettings } from '../../support/io/index.ts';
import { isSecretName, passwordsIn, rememberSecretsInTest } from '../../support/io/index.ts';
import { projectOf } from '../linux/index.ts';

/** A shorter text may be a setting that a story must show. */
const SHORTEST = 8;
/** No variable can have this name, so no saved failure refers to it. */
const OF_START = 'start: secret';

/** The names and values in `--password=value` and `--password value`. */
function secretFlags(args: readonly string[]): [name: string, value: string][] {
  return args.flatMap((argument, i) => {
    const [, name = '', value = args[i + 1] ?? ''] = /^(-[\w.-]+)(?:=(.*))?$/s.exec(argument) ?? [];
    // As a flag, `--key` mostly names an item of a store.
    const isSecret = isSecretName(name) && !/^-+key$/.test(name) && !value.startsWith('-');
    return isSecret ? [[name, value]] : [];
  });
}

const isText = (pair: readonly unknown[]): pair is [string, string] => typeof pair[1] === 'string';

/** `TOKEN=value node app.js --password value`, without the values that a shell would substitute. */
function variablesOfCommand(run: string): [name: string, value: string][] {
  const words = (run.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) =>
    word.replaceAll(/["']/g, ''),
  );
  const assigned = words.map((word) => /^(\w+)=(.*)/s.exec(word)?.slice(1) ?? []).filter(isText);
  return [...assigned, ...secretFlags(words)].filter(([, value]) => !value.includes('$'));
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
  const given = configs.flatMap(({ run, env, vary = {}, args, options, start }) => [
    ...Object.entries({ ...options, ...start?.env, ...env }).filter(isText),
    ...Object.entries(vary).flatMap(([name, all]) =>
      [all]
        .flat()
        .map((one) => [name, one])
        .filter(isText),
    ),
    ...variablesOfCommand(run),
    ...secretFlags([...(start?.args ?? []), ...args]),
  ]);
  rememberSettings(given, hosts);
  const ofStart = configs.flatMap(secretsOfStart).map((value) => [OF_START, value] as const);
  rememberSecretsInTest(secretsAmong(ofStart, hosts));
  const texts = configs
    .flatMap(({ run, args }) => [run, ...args])
    .map((text) => [OF_START, text] as const);
  for (const variable of [...given, ...texts]) {
    const passwords = passwordsIn(variable[1]).filter(isPassword);
    if (passwords.length > 0) rememberSecretsInTest(secretsAmong([variable], hosts, passwords));
  }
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
