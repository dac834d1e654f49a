/** Formats a schema error. */
import type { z } from 'zod';

/** The first issue of a schema error, with its path. */
export function issueText(name: string, { issues }: z.ZodError): string {
  const { path, message } = issues[0] as z.core.$ZodIssue;
  return `${[name, ...path.map(String)].join('.')}: ${message}`;
}
