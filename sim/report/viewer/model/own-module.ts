/** The module of a user's own protocol, in a page (or its worker) that was built with it. */

export interface OwnModule {
  /** As the scenario names it: `./lock.ts`. */
  readonly name: string;
  readonly exported: Readonly<Record<string, unknown>>;
}

/** Null in a page that was built without one, and for protocols of another name. */
export function ownModuleOf(name: string): OwnModule | null {
  // Set by a script that runs before all others (sim/report/viewer/own-script.ts).
  const { schismOwn } = globalThis as { readonly schismOwn?: OwnModule };
  return schismOwn?.name === name ? schismOwn : null;
}
