/** Advice for when Postgres cannot create an extension. */

/** Returns a remedy to append to the error message, or null if the error is unrelated. */
export function extensionAdvice(message: string): string | null {
  if (message.startsWith('permission denied to create extension')) {
    return '; name it in the option "extensions" of postgres(), and a superuser creates it';
  }
  const name = /^extension "(.*)" is not available/.exec(message)?.[1];
  if (name === undefined) return null;
  return `; install its package for this server (apt-cache search postgresql ${name})`;
}
