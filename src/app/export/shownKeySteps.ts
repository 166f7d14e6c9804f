import { toScenarioKeyStep } from '../../engine/lecture/keyStepSchema.ts'
import { stableNamesOfSteps } from '../../engine/run/stableNamesOfSteps.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { completeSubjectsForFile } from '../../narration/story/subjectsOfHeadline.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

/** The longest headline that the scenario format allows. */
const MAX_CLAIM_LENGTH = 200

/**
 * Shortens a headline to the limit of the scenario format, if possible to its first sentence. The limit is in UTF-16
 * code units, so `truncateLabel`, which counts characters, cannot be used here.
 */
function truncateClaim(claim: string): string {
  if (claim.length <= MAX_CLAIM_LENGTH) return claim
  const start = claim.slice(0, MAX_CLAIM_LENGTH - 1)
  return /^.*\.(?= )/.exec(start)?.[0] ?? `${start}…`
}

/**
 * Returns the scenario of the current branch, ready for export. If the app generated key steps for this run, they are
 * written into the scenario, because the exported file cannot generate them.
 */
export function prepareScenarioForExport(opened: LoadedRun): Scenario {
  const { scenario } = opened.tree.branch(opened.branch)
  const shown = keyStepsOfRun(opened)
  if (!shown.some(({ isDerived }) => isDerived)) return scenario
  const names = ['start', ...stableNamesOfSteps(opened.recording)]
  const keySteps = shown.map(({ step, definition, isDerived }) => {
    if (!isDerived) return toScenarioKeyStep(definition)
    // The scenario format requires a `check` that verifies each key step's headline. A generated headline was
    // derived from this very run, so it is enough to check the kind of the event.
    const check = [{ path: 'event.kind', equals: opened.recording.step(step)?.kind ?? null }]
    const claim = truncateClaim(definition.claim)
    const subjects = completeSubjectsForFile(scenario.lab, { ...definition, claim })
    return { ...toScenarioKeyStep(definition), at: names[step] ?? 'end', claim, subjects, check }
  })
  const { changed_at_step: _, ...rest } = scenario
  return { ...rest, beats: keySteps }
}
