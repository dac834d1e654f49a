/** The variables through which a client gets its secrets. */
import { placeOfSecret } from './given-secrets.ts';

export class ClientVariables {
  /** By secret, for those that no file has. */
  private readonly given = new Map<string, string>();
  private readonly ofEnvFile = new Set<string>();

  /** Notes that the client reads this variable of the project's `.env`. */
  use(name: string): void {
    this.ofEnvFile.add(name);
  }

  /** The variable for a secret that no file has. */
  nameOf(secret: string): string {
    const name = this.given.get(secret) ?? `TEST_SECRET_${this.given.size + 1}`;
    this.given.set(secret, name);
    return name;
  }

  /** The clients' `env` in the written test. `simulate` resolves it before any run. */
  get references(): Record<string, string> {
    const names = [...this.ofEnvFile, ...this.given.values()];
    return Object.fromEntries(names.map((name) => [name, `\${secret:${name}}`]));
  }

  /** Their `env` in the runs of `try`. */
  get values(): Record<string, string> {
    const given = [...this.given].map(([secret, name]) => [name, secret] as const);
    return { ...this.references, ...Object.fromEntries(given) };
  }

  /** The variables that the user has yet to set, each with what it stands for. */
  get lacking(): Record<string, string> {
    return Object.fromEntries(
      [...this.given].map(([secret, name]) => [name, placeOfSecret(secret)]),
    );
  }
}
