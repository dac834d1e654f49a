/** The options of the object store. */
import { z } from 'zod';
import { plainPorts, tlsPort } from '../port-options.ts';
import { BUCKET_NAME } from './address.ts';

export const s3Options = z
  .strictObject({
    port: plainPorts(80, 4566, 9000),
    tls_port: tlsPort(443),
    buckets: z
      .array(z.string().regex(BUCKET_NAME, '3 to 63 lower-case letters, digits, dots and hyphens'))
      .optional()
      .describe('The buckets that exist at the start. Without it, every bucket does.'),
    access_key: z.string().optional().describe('With `secret_key`: signatures are verified.'),
    secret_key: z.string().optional().describe('Without it, any request is allowed.'),
    domain: z
      .string()
      .optional()
      .describe('The host name of the endpoint, so that BUCKET.domain addresses a bucket.'),
    directory: z.string().default('.').describe('The folder for the object file.'),
  })
  .refine((keys) => (keys.access_key === undefined) === (keys.secret_key === undefined), {
    path: ['secret_key'],
    error: 'set both `access_key` and `secret_key`, or neither',
  });

export type S3Options = z.input<typeof s3Options>;
/** The options with their defaults, as the program receives them. */
export type S3Settings = z.output<typeof s3Options>;
