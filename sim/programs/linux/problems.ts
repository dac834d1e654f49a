/** Finds out, before any run, why a file cannot be a node on this machine. */
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, extname, isAbsolute } from 'node:path';
import { NotSimulatedError } from '../../engine/index.ts';
import { interpreterLine, readElf, type ElfProblem } from './elf.ts';
import { hostBytes } from './files/host.ts';
import { folderWith, headOf, hostPath, isExecutable } from './recognize.ts';
import { USUAL_PATH } from './variables.ts';

const MOST_INTERPRETERS = 4;
const BUILD_FOR_LINUX =
  'build it for Linux x64, as with GOOS=linux GOARCH=amd64 go build, ' +
  'or cargo build --target x86_64-unknown-linux-gnu';

const withScript = (command: string) =>
  `name a script with the two lines "#!/bin/sh" and "exec ${command}"`;

/** By the ending of a source file: how to get something that runs. */
const BUILDS: Readonly<Record<string, (name: string, out: string) => string>> = {
  '.go': (name, out) => `build it with "go build -o ${out} ${name}", and name ${out}`,
  '.rs': (name, out) =>
    `build it with "cargo build --release" or "rustc -O -o ${out} ${name}", ` +
    'and name the executable',
  '.c': (name, out) => `build it with "cc -O2 -o ${out} ${name}", and name ${out}`,
  '.cpp': (name, out) => `build it with "c++ -O2 -o ${out} ${name}", and name ${out}`,
  '.zig': (name) => `build it with "zig build-exe ${name}", and name the executable`,
  '.java': (name) => withScript(`java ${basename(name)}`),
  '.class': (name) => withScript(`java ${basename(name, '.class')}`),
  '.jar': (name) => withScript(`java -jar ${basename(name)}`),
  '.py': (name) => `begin it with the line "#!/usr/bin/env python3", and run "chmod +x ${name}"`,
  '.rb': (name) => `begin it with the line "#!/usr/bin/env ruby", and run "chmod +x ${name}"`,
  '.sh': (name) => `begin it with the line "#!/bin/sh", and run "chmod +x ${name}"`,
};

/** The test is not wrong on another platform, so its result is inconclusive. */
export function requirePlatform(name: string): void {
  const problem = platformProblem(name);
  if (problem !== null) throw new NotSimulatedError(problem, 'not-supported');
}

export function platformProblem(
  name: string,
  { platform, arch }: { platform: string; arch: string } = process,
): string | null {
  if (platform === 'linux' && arch === 'x64') return null;
  const system = { darwin: 'macOS', win32: 'Windows', linux: 'Linux' }[platform] ?? platform;
  return (
    `${name} needs Linux on x64, and this is ${system} on ${arch}: ` +
    `${wayToLinux(platform, arch)}. Protocols and the simulated Node.js run anywhere`
  );
}

function wayToLinux(platform: string, arch: string): string {
  if (arch !== 'x64') {
    return (
      'run the test on a CI runner or a remote virtual machine with an x64 processor, ' +
      'because an emulated one, as in Docker, is not enough'
    );
  }
  if (platform === 'win32') return 'run the test in WSL 2, which "wsl --install" sets up';
  return 'run the test in a Linux container or virtual machine';
}

/** `name`: the file as the message names it. */
export function fileProblem(name: string, path: string, depth = 0): string | null {
  const head = headOf(path);
  if (head === null) return `${name} cannot be read: run "chmod +r ${path}"`;
  const bytes = hostBytes(realpathSync(path));
  const line = interpreterLine(bytes);
  const elf = line === null ? readElf(bytes) : null;
  if (elf !== null && 'problem' in elf) return `${name} ${formatProblem(name, head, elf)}`;
  if (!isExecutable(path))
    return `${name} may not be executed: run "chmod +x ${depth === 0 ? name : path}"`;
  if (line !== null) return scriptProblem(name, line, depth);
  const linker = elf?.interpreter ?? null;
  if (linker === null || existsSync(linker)) return null;
  return (
    `${name} needs the dynamic linker ${linker}, which is not installed: ` +
    'build it on this machine, or link it statically'
  );
}

function formatProblem(name: string, head: string, found: ElfProblem): string {
  switch (found.problem) {
    case '32-bit':
      return `is a 32-bit executable: ${BUILD_FOR_LINUX}`;
    case 'processor':
    case 'system':
      return `is an executable for ${found.name}: ${BUILD_FOR_LINUX}`;
    case 'not-a-program':
      return 'is a library or an object file: name an executable';
    case 'damaged':
      return 'is a damaged or incomplete executable: build it again';
    case 'not-elf':
      return otherFormat(name, head);
  }
}

function otherFormat(name: string, head: string): string {
  const build = BUILDS[extname(name)]?.(name, `${dirname(name)}/node`);
  if (build !== undefined) return `is not an executable: ${build}`;
  if (/^(?:[\xce\xcf]\xfa\xed\xfe|\xca\xfe\xba\xbe)/.test(head))
    return `is an executable for macOS: ${BUILD_FOR_LINUX}`;
  if (head.startsWith('MZ')) return `is an executable for Windows: ${BUILD_FOR_LINUX}`;
  if (head.startsWith('\0asm'))
    return 'is a WebAssembly module, which runs as a protocol: see docs/wasm.md';
  if (head.startsWith('!<arch>'))
    return 'is a library: name an executable. In Go, that needs "package main"';
  return (
    'is neither an executable nor JavaScript: ' +
    'build it, or begin a script with a line such as "#!/bin/sh"'
  );
}

/** The command that `#!/usr/bin/env` looks for. */
function commandOfEnv([interpreter = '', argument = '']: readonly string[]): string | undefined {
  if (basename(interpreter) !== 'env') return undefined;
  return argument.startsWith('-')
    ? argument.split(/\s+/).find((word) => !/^-|=/.test(word))
    : argument;
}

function scriptProblem(name: string, line: readonly string[], depth: number): string | null {
  if (line.at(-1)?.endsWith('\r'))
    return `${name} has Windows line endings, which spoil its #! line: run "dos2unix ${name}"`;
  if (depth === MOST_INTERPRETERS)
    return `${name} is a script too: name an executable in the #! line`;
  const [interpreter = ''] = line;
  const command = commandOfEnv(line);
  const isMissing =
    command !== undefined &&
    !command.includes('/') &&
    folderWith(command, [...hostPath(), ...USUAL_PATH]) === undefined;
  if (isMissing || !isAbsolute(interpreter) || !existsSync(interpreter)) {
    const missing = isMissing
      ? `${command}, which is not on PATH`
      : `${interpreter}, which does not exist`;
    return `${name} needs the interpreter ${missing}: install it, or correct the #! line`;
  }
  return fileProblem(`the interpreter ${interpreter} of ${name}`, interpreter, depth + 1);
}
