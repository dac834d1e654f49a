/** The options and help of `schism doctor`. */
import type { Command } from 'commander';
import { helpAfterOptions, sessionOf, type Io } from '../terminal/index.ts';
import type { DoctorFlags } from './flags.ts';

export function registerDoctor(program: Command, io: Io): void {
  program
    .command('doctor')
    .summary("diagnose a scenario's configuration and suggest fixes")
    .description(
      'Checks six aspects of a scenario: quorum size, clock skew, partitions, fencing, ' +
        'idempotency and recovery. If the scenario itself violates an invariant, also looks for ' +
        'the cause. Ends with suggested changes, each tested in the simulator.',
    )
    .argument('<file>', 'a scenario file (YAML); - reads standard input')
    .option('-s, --seed <seed>', "a number or any word (default: the scenario's seed, or 1)")
    .option('--json', 'print the findings as JSON')
    .addHelpText('after', help)
    .action(async (file: string, _flags: object, command: Command) => {
      const flags = command.optsWithGlobals<DoctorFlags>();
      const { doctorCommand } = await import('./command.ts');
      io.exit(await doctorCommand(file, flags, sessionOf(io, flags)));
    });
}

const help = helpAfterOptions({
  examples: [['Diagnose a scenario', 'schism doctor scenarios/split-brain.yaml']],
  notes: [
    'The checks read the scenario and run variants of it. Each variant keeps the protocol, ' +
      'options, cluster, network and mutants, and injects one kind of fault: clock drift and ' +
      'jumps, an isolated leader, a paused leader, or duplicated messages. A fault is blamed ' +
      'only if the problem disappears without it.',
  ],
  exitCodes: {
    0: 'all checks passed',
    1: 'a check failed',
    2: 'invalid scenario or options',
    3: 'a check was inconclusive',
  },
});
