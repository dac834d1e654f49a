/** The schema of a `workload` that reaches programs through the user's adapter. */
import { z } from 'zod';
import { duration, pause, FILE_PATH } from '../../support/values/index.ts';
import { programConfig } from './programs.ts';

const kind = z.enum(['register', 'set', 'counter', 'log', 'list-append', 'replicas']);

export const hasReplicas = (workload?: { readonly kind: string }): boolean =>
  workload?.kind === 'replicas';

const request = z
  .strictObject({
    at: pause.describe('When it begins, counted from the end of the start-up.'),
    client: z.int().min(1).describe('Client 1 talks to the first node, and so on in turn.'),
    body: z
      .looseObject({ type: z.string().describe('The operation or command.') })
      .describe('The request.'),
    read_back: z
      .boolean()
      .optional()
      .describe('Once it is confirmed, its key is read through the other nodes.'),
  })
  .describe('One request of a client.');

const commandName = z
  .string()
  .regex(/^(?!(?:init|error|read|write|cas|add|send|poll|txn)$)[a-z][\w-]*$/i, {
    error: 'expected a word that names no operation, such as snapshot',
  })
  .describe('The name of a command.');

export const adapterWorkload = z
  .strictObject({
    kind: kind.describe('What the clients do, and what must hold.'),
    adapter: z
      .string()
      .regex(FILE_PATH, { error: 'expected a file: ./adapter.ts' })
      .describe('A module or an executable that performs the operations on one node.'),
    program: z.string().optional().describe('The database, if there are several programs.'),
    env: programConfig.shape.env,
    args: programConfig.shape.args,
    clients: z.int().min(1).max(20).default(2).describe('How many clients each node has.'),
    rate: z.number().positive().max(1000).default(15).describe('Total requests per second.'),
    timeout: duration
      .default(2_000_000)
      .describe('After this time the outcome of a request is unknown. Default: 2s.'),
    cas: z.boolean().optional().describe('False for a register without compare-and-set.'),
    consistency: z
      .string()
      .optional()
      .describe('The isolation level of list-append. Default: strict-serializable.'),
    durable: z
      .boolean()
      .optional()
      .describe('For replicas: the server keeps confirmed edits in a power cut, so it may crash.'),
    ordered: z
      .boolean()
      .optional()
      .describe('For replicas: true if they must agree on the order of the elements too.'),
    remove: z.boolean().optional().describe('For replicas: false if they cannot remove elements.'),
    commands: z
      .array(commandName)
      .default([])
      .describe("Operators' commands of the adapter. `leave` and `join` change the members."),
    requests: z
      .array(request)
      .optional()
      .describe('Fixed requests to send instead of random ones. A shrunk failure lists them.'),
  })
  .describe(
    'A ready workload for a database or a sync engine, which it reaches through an adapter.',
  );

export type AdapterWorkload = z.output<typeof adapterWorkload>;
export type AdapterRequest = z.output<typeof request>;
