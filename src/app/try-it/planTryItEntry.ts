import type { PhraseTable } from '../../engine/text/phraseTable.ts'
import { getRunOfMainSession, mainSession } from '../../store/session/session.ts'
import type { TryItEntryDefinition, TryItExampleScenario, TryItTabInputs } from '../../ui/tryIt.ts'
import { navigateToPath } from '../routing/openPath.ts'

/**
 * An entry of the "Try it" list for the current run. `start` is absent if the feature cannot be used in this run, and
 * `description` then explains why.
 */
export interface TryItEntry {
  readonly description: string
  readonly start?: () => void
}

/**
 * Builds the entry for one feature in the "Try it" list. If the feature cannot be used in this run, the entry opens an
 * example scenario, when there is one. Returns undefined if the lab does not have the feature.
 */
export function buildTryItEntry(feature: TryItEntryDefinition, context: TryItTabInputs): TryItEntry | undefined {
  const plan = feature.plan(context)
  if (plan === undefined) return undefined
  if ('start' in plan) return { description: feature.description, start: plan.start }
  const examples: PhraseTable = context.views.tryIt?.examples ?? {}
  const name = examples[feature.id]
  const example =
    name === undefined ? feature.example : { lab: context.opened.scenario.lab, name, notice: 'Opens another scenario.' }
  if (example === undefined) return { description: plan.obstacle }
  return {
    description: `${feature.description} ${example.notice}`,
    start: () => startInExample(feature, context, example),
  }
}

function startInExample(
  feature: TryItEntryDefinition,
  context: TryItTabInputs,
  { lab, name, step }: TryItExampleScenario,
): void {
  const unsubscribe = mainSession.subscribe(({ opened }) => {
    if (opened === undefined || opened.tree === context.opened.tree || opened.isRecording) return
    unsubscribe()
    // A newly opened run first moves to its first key step. Start the feature only after that move.
    setTimeout(() => {
      const now = getRunOfMainSession()
      const plan = now?.source.builtIn === name ? feature.plan({ ...context, opened: now }) : undefined
      if (plan !== undefined && 'start' in plan) plan.start()
    })
  })
  navigateToPath(`/${lab}/${name}${step === undefined ? '' : `/${step}`}`)
}
