import { eventNames } from '../../engine/run/eventNames.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { truncateLabel } from '../../scene/graphics/fitText.ts'
import { keyStepsOfRun } from '../../store/player/keySteps.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'

/** The longest headline that the scenario format allows. */
const MAX_CLAIM_LENGTH = 200

/**
 * Returns the current branch's scenario with the key steps that the page shows, because an exported file cannot derive
 * key steps itself.
 */
export function scenarioWithShownKeySteps(opened: LoadedRun): Scenario {
  const { scenario } = opened.tree.branch(opened.branch)
  const shown = keyStepsOfRun(opened)
  if (!shown.some(({ isDerived }) => isDerived)) return scenario
  const names = ['start', ...eventNames(opened.recording)]
  const beats = shown.map(({ step, beat, isDerived }) => {
    if (!isDerived) return beat
    // The format requires a check. Narration is true whenever its event occurs, so checking the event kind is enough.
    const check = [{ path: 'event.kind', equals: opened.recording.step(step)?.kind ?? null }]
    return { at: names[step] ?? 'end', claim: truncateLabel(beat.claim, MAX_CLAIM_LENGTH), check }
  })
  return { ...scenario, beats }
}
