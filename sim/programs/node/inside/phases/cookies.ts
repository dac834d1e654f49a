/** The cookies of one client at one origin, and the CSRF tokens that services hand out. */

interface Cookie {
  readonly name: string;
  readonly value: string;
  readonly path: string;
  readonly expiresAt: number;
}

/** `Secure` is ignored, because a deployed service has a proxy that adds TLS. */
export class CookieJar {
  private cookies: Cookie[] = [];

  /** `line`: a Set-Cookie header of the answer to a request for the path `asked`. */
  store(line: string, asked: string): void {
    const [[name, value] = ['', ''], ...rest] = line.split(';').map(pairOf);
    const attributes = new Map(rest.map(([key, text]) => [key.toLowerCase(), text]));
    const given = attributes.get('path') ?? '';
    const path = given.startsWith('/') ? given : asked.slice(0, asked.lastIndexOf('/')) || '/';
    const byAge = Date.now() + 1000 * Number(attributes.get('max-age') || NaN);
    const byDate = Date.parse(attributes.get('expires') ?? '');
    const expiresAt = [byAge, byDate].find((one) => !Number.isNaN(one)) ?? Infinity;
    this.cookies = this.cookies.filter((one) => one.name !== name || one.path !== path);
    if (name !== '') this.cookies.push({ name, value, path, expiresAt });
  }

  headerFor(asked: string): string {
    return this.cookies
      .filter(({ path }) => `${asked}/`.startsWith(path.replace(/\/?$/, '/')))
      .filter(({ expiresAt }) => expiresAt > Date.now())
      .map(({ name, value }) => `${name}=${value}`)
      .join('; ');
  }

  /** The cookie that a page's script would copy into a header. */
  get csrfToken(): string | undefined {
    const cookie = this.cookies.find(({ name }) => /^[cx]srf[-_]?token$/i.test(name));
    const token = cookie && new URLSearchParams(`v=${cookie.value.replaceAll('+', '%2B')}`);
    return token?.get('v')?.replaceAll(/[^!-~]/g, '');
  }
}

function pairOf(text: string): [string, string] {
  const [name = '', value = ''] = text.split(/=(.*)/s);
  return [name.trim(), value.trim()];
}

/** The token in a hidden field or a meta element of a page, or in a JSON answer. */
export function csrfTokenIn(text: string): string | undefined {
  if (!/[cx]srf/i.test(text)) return undefined;
  const tag = /<(?:input|meta)\b[^<>]*name=["']?_?[cx]srf[-_]?(?:token)?\b(?!-)[^<>]*>/i.exec(text);
  const inTag = /\b(?:value|content)=["']([!#-&(-~]+)["']/.exec(tag?.[0] ?? '');
  return (inTag ?? /"_?[cx]srf[-_]?(?:token)?" ?: ?"([!#-[\]-~]+)"/i.exec(text))?.[1];
}
