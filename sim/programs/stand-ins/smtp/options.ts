/** The options of the mail server. */
import { z } from 'zod';
import { plainPorts, tlsPort } from '../port-options.ts';

export const smtpOptions = z
  .strictObject({
    port: plainPorts(25, 587, 1025, 2525),
    tls_port: tlsPort(465),
    starttls: z.boolean().default(true).describe('Whether the plain ports offer STARTTLS.'),
    user: z.string().optional().describe('With `password`: the login that clients must use.'),
    password: z.string().optional().describe('Without it, login is optional and unchecked.'),
    reject: z
      .array(z.string().includes('@'))
      .default([])
      .describe('Recipients that get a 550: an address, or @domain for a whole domain.'),
    max_bytes: z.int().min(1).default(26_214_400).describe('A larger message gets a 552.'),
    delay_ms: z
      .number()
      .min(0)
      .max(240_000)
      .default(0)
      .describe('The time between storing a message and confirming it.'),
    directory: z.string().default('.').describe('The folder for the message file.'),
  })
  .refine(({ user, password }) => (user === undefined) === (password === undefined), {
    path: ['password'],
    error: 'set both `user` and `password`, or neither',
  });

export type SmtpOptions = z.input<typeof smtpOptions>;
/** The options with their defaults, as the program receives them. */
export type SmtpSettings = z.output<typeof smtpOptions>;
