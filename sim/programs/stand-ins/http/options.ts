/** A table of answers: which request gets what, and when. */
import { z } from 'zod';
import { tlsPort } from '../port-options.ts';

const fields = z.strictObject({
  status: z.int().min(200).max(599).describe('Default 200.'),
  headers: z.record(z.string(), z.string()).describe('Beyond those that Node sets.'),
  body: z.json().describe('A text as it is, anything else as JSON.'),
  delay_ms: z.number().min(0).max(3_600_000).describe('How long the service thinks.'),
});
const { status, headers, body, delay_ms } = fields.shape;

const answer = z.strictObject({
  status: status.default(200),
  headers: headers.default({}),
  body: body.default(''),
  delay_ms: delay_ms.default(0),
});

const route = z
  .strictObject({
    method: z
      .string()
      .regex(/^(?:[A-Z]+|\*)$/, 'a method in capitals, or *')
      .default('GET')
      .describe('Default GET; * is any.'),
    host: z.string().optional().describe('Only requests for this host name; default: any.'),
    path: z
      .string()
      .startsWith('/')
      .describe('/users/:id, where :id is any one part and a last * all that follows.'),
    ...fields.partial().shape,
    answers: z
      .array(answer)
      .min(1)
      .optional()
      .describe('Instead of one answer: the first request gets the first, the last one stays.'),
  })
  .refine(
    ({ answers, ...rest }) =>
      answers === undefined || !Object.keys(fields.shape).some((name) => name in rest),
    'either one answer or `answers`, not both',
  )
  .transform(({ method, host, path, answers, ...one }) => ({
    method,
    ...(host === undefined ? {} : { host }),
    path,
    answers: answers ?? [answer.parse(one)],
  }));

export const httpOptions = z.strictObject({
  port: z.int().min(1).max(65_535).default(80).describe('Where it listens.'),
  tls_port: tlsPort(443),
  routes: z.array(route).describe('The first that fits a request answers it.'),
});

export type HttpRoutes = z.input<typeof httpOptions>['routes'];
/** What the program is given. */
export type HttpSettings = z.output<typeof httpOptions>;
