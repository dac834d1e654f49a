/** The classes of choices. */

/** The classes of choices in the order in which they are listed: the benign ones first. */
export const ChoiceClass = {
  /** A message arrives, or a write completes. */
  deliver: 0,
  /** A client begins an operation or loses patience; a request is put into a node's hands. */
  client: 1,
  /** A timer of a node fires. */
  timer: 2,
  restart: 3,
  /** The cuts in the network end. */
  heal: 4,
  crash: 5,
  /** A message on its way is lost. */
  drop: 6,
  /** A message on its way is delivered again much laterr. */
  duplicate: 7,
  partition: 8,
  /** The next fault of the scenario's own timeline. */
  timeline: 9,
  /** A byzantine node lies in a message on its way, or about itself. */
  lie: 10,
} as const;
export type ChoiceClass = (typeof ChoiceClass)[keyof typeof ChoiceClass];

export const choiceClasses = 11;
