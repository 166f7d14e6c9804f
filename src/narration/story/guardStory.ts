import type { LabStory } from './labStory.ts'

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
  return {
    keySteps: guard(story.keySteps, []),
    essentialKeySteps: guard(story.essentialKeySteps, []),
    describeView: guard(story.describeView, undefined),
    conclude: guard(story.conclude, {
      kind: 'internalError',
      says: ['An internal error prevents an explanation of this run.'],
    }),
    outcome: guard(story.outcome, []),
    nameNode: story.nameNode,
    measure: guard(story.measure, []),
    suggest: guard(story.suggest, undefined),
    secondsUntilConsequence: guard(story.secondsUntilConsequence, undefined),
  }
}
