/** What the story of a short failure says about a protocol's nodes. */

/**
 * What a node holds, by subject. Each text is said when it becomes true: `slot 3` may have `accepts
 * x=1 in slot 3`. A subject that disappears is said to be dropped.
 */
export type Holdings = Readonly<Record<string, string>>;
