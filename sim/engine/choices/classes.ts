/** The classes of choices. */

/** The classes in the order in which choices are listed, benign ones first. */
export const ChoiceClass = {
  /** A message arrives, or a write completes. */
  deliver: 0,
  /** A client starts an operation or times out, or a node receives a scripted request. */
  client: 1,
  /** A timer of a node fires. */
  timer: 2,
  restart: 3,
  /** All partitions heal. */
  heal: 4,
  crash: 5,
  /** A message in flight is lost. */
  drop: 6,
  /** A message in flight is duplicated. */
  duplicate: 7,
  partition: 8,
  /** The next fault of the scenario's own timeline. */
  timeline: 9,
  /** A Byzantine node alters a message in flight, loses its state or switches to its twin. */
  lie: 10,
} as const;
export type ChoiceClass = (typeof ChoiceClass)[keyof typeof ChoiceClass];

export const choiceClasses = 11;
