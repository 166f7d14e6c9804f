import { eventNames } from '../../engine/run/eventNames.ts'
import type { Scenario } from '../../engine/scenario/scenario.ts'
import { beatsOf } from '../../store/beats.ts'
import type { Opened } from '../../store/opened.ts'

/** The longest headline that the scenario format allows. */
const MAX_CLAIM_LENGTH = 200

const shorten = (claim: string) =>
  claim.length <= MAX_CLAIM_LENGTH ? claim : `${claim.slice(0, MAX_CLAIM_LENGTH - 1)}…`

/** The scenario of the branch on screen with the key steps that the page shows. An exported file derives none itself. */
export function withShownKeySteps(opened: Opened): Scenario {
  const { scenario } = opened.tree.branch(opened.branch)
  const shown = beatsOf(opened)
  if (!shown.some(({ isDerived }) => isDerived)) return scenario
  const names = ['start', ...eventNames(opened.recording)]
  const beats = shown.map(({ step, beat, isDerived }) => {
    if (!isDerived) return beat
    // The format requires a check. A narration holds wherever its event occurs.
    const check = [{ path: 'event.kind', equals: opened.recording.step(step)?.kind ?? null }]
    return { at: names[step] ?? 'end', claim: shorten(beat.claim), check }
  })
  return { ...scenario, beats }
}
