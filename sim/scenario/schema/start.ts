/** The schema of a program's `start`: how each host of a server starts. */
import { z } from 'zod';
import { duration } from '../../support/values/index.ts';
import { templateProblem } from '../template.ts';

/** A new folder anywhere else would hide the host's folder of that name. */
const SERVER_FILE = /^(?!.*\/\.\.?(?:\/|$))\/(?:data|run|tmp)\//;

// YAML reads {{host}} without quotes as a mapping.
const template = z
  .union([z.string(), z.number(), z.boolean()], {
    error: "expected text (a placeholder needs quotes: '{{host}}')",
  })
  .transform(String)
  .superRefine((text, context) => {
    const message = templateProblem(text);
    if (message !== null) context.addIssue({ code: 'custom', message });
  });

function isPattern(text: string): boolean {
  try {
    return new RegExp(text).source !== '';
  } catch {
    return false;
  }
}

const pattern = z.string().min(1).refine(isPattern, {
  error: 'expected a regular expression (put \\ before a bracket, * or + that stands for itself)',
});

const probe = z.strictObject({
  port: z.int().min(1).max(65_535).describe('The port to which the probe connects.'),
  send: template.optional().describe('What the probe sends.'),
  expect: pattern
    .refine((text) => !text.includes('{{'), { error: 'expected a pattern without placeholders' })
    .optional()
    .describe('A regular expression for the reply. Default: the server accepts the connection.'),
});

const command = z
  .array(template, { error: 'expected a command as a list: [mkdir, /data/db]' })
  .min(1);

const placedCommand = z
  .strictObject({
    on: z.enum(['first', 'rest', 'all']).describe('The hosts that run it, one after another.'),
    run: command.describe('The command.'),
  })
  .describe('A command for other hosts than the first.');

const formCommand = z.union([command, placedCommand], {
  error: 'expected a command as a list, [dbctl, init], or { on: rest, run: [dbctl, join] }',
});

/** The whole start-up may take three minutes. */
const LONGEST_WARM_UP_US = 120_000_000;

export const startConfig = z
  .strictObject({
    install: z.string().optional().describe('The command that installs the executable.'),
    args: z.array(template).optional().describe('The arguments of each host.'),
    env: z.record(z.string(), template).optional().describe('The variables of each host.'),
    files: z
      .record(
        z
          .string()
          .regex(SERVER_FILE, { error: 'expected a path below /data, /run or /tmp' })
          .refine((path) => !path.includes('{{'), {
            error: 'expected a path without placeholders (each host has its own disk)',
          }),
        template,
      )
      .optional()
      .describe('The files on a new disk, by path. A final slash makes a folder.'),
    init: z
      .array(command)
      .optional()
      .describe('Commands that run once on a new disk, before the server.'),
    form: z
      .array(formCommand)
      .optional()
      .describe('Commands that form the cluster. They run on the first host, when all listen.'),
    warm_up: duration
      .refine((us) => us <= LONGEST_WARM_UP_US, { error: 'expected at most 2m' })
      .optional()
      .describe('How long it runs after its probes have passed, before the test begins.'),
    ready: z
      .array(probe, { error: 'expected a list of probes: [{ port: 7000 }]' })
      .optional()
      .describe('It is ready when these probes have passed, in order. Default: when it listens.'),
    hides_peers: z.boolean().optional().describe('Reports leave out the traffic among servers.'),
    expected_exit: pattern
      .optional()
      .describe('Matches the last lines of an exit that an operator has caused.'),
    log_lines: pattern.optional().describe('Reports show only what this matches in its log.'),
  })
  .describe(
    'Makes the executable in `run` a server. Texts may have placeholders such as {{host}}, ' +
      '{{index}} and {{#peers ","}}{{address}}{{/peers}}.',
  );

export type StartConfig = z.input<typeof startConfig>;
