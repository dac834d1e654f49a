/** The options of the HTTP stand-in: a table of routes and their responses. */
import { z } from 'zod';
import { tlsPort } from '../port-options.ts';

const fields = z.strictObject({
  status: z.int().min(200).max(599).describe('Default 200.'),
  headers: z
    .record(z.string(), z.string())
    .describe('Response headers, in addition to those of Node.'),
  body: z.json().describe('A string is sent as it is, any other value as JSON.'),
  delay_ms: z.number().min(0).max(3_600_000).describe('The delay before the response.'),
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
      .regex(/^(?:[A-Z]+|\*)$/, 'expected an upper-case HTTP method, or *')
      .default('GET')
      .describe('Default GET; * matches any method.'),
    host: z.string().optional().describe('Match only this host name; by default any.'),
    path: z
      .string()
      .startsWith('/')
      .describe('Such as /users/:id. :id matches one segment, and a final * matches the rest.'),
    ...fields.partial().shape,
    answers: z
      .array(answer)
      .min(1)
      .optional()
      .describe('Responses for successive requests. The last one is repeated.'),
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
  port: z.int().min(1).max(65_535).default(80).describe('The port to listen on.'),
  tls_port: tlsPort(443),
  routes: z.array(route).describe('The first route that matches a request is used.'),
});

export type HttpRoutes = z.input<typeof httpOptions>['routes'];
/** The options with their defaults, as the program receives them. */
export type HttpSettings = z.output<typeof httpOptions>;
