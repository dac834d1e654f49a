/** The public names of `schism/shrink`. */
export {
  applyVariant,
  isSameKind,
  polish,
  recordSteps,
  scheduleOf,
  shrink,
  shrunkScenario,
  storyOf,
  storyText,
  variantOf,
  worldsOf,
} from '../search/shrink/index.ts';
export type {
  MakeWorld,
  Need,
  Polished,
  Progress,
  Recording,
  ShrinkRequest,
  Shrunk,
  ShrunkStep,
  Story,
  StoryLine,
  Variant,
  LinkFaults,
  LinkFaults as Weather,
} from '../search/shrink/index.ts';
