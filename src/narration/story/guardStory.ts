import type { LabStory, StoryValue, ValueExplanation } from './labStory.ts'

const INTERNAL_ERROR: ValueExplanation = {
  kind: 'internalError',
  outcome: 'An internal error prevents an explanation of this run',
}

/** Keeps a bug in a story from taking the user's run off the screen. The error is still reported as uncaught. */
export function guardStory(story: LabStory): LabStory {
  const guard =
    <Args extends unknown[], Result>(method: ((...args: Args) => Result) | undefined, fallback: Result) =>
    (...args: Args): Result => {
      try {
        return method ? method(...args) : fallback
      } catch (error) {
        setTimeout(() => {
          throw error
        })
        return fallback
      }
    }
  const guardValue = (value: StoryValue): StoryValue =>
    value.explain ? { ...value, explain: guard(value.explain, INTERNAL_ERROR) } : value
  return {
    keySteps: guard(story.keySteps, []),
    essentialKeySteps: guard(story.essentialKeySteps, []),
    describeView: guard(story.describeView, undefined),
    outcome: (run, invariants) => guard(story.outcome, [])(run, invariants).map(guardValue),
    workloadSettings: story.workloadSettings,
    workloadActions: story.workloadActions,
    nameNode: story.nameNode,
    suggest: guard(story.suggest, undefined),
    secondsUntilConsequence: guard(story.secondsUntilConsequence, undefined),
  }
}
