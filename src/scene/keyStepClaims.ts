import type { Address, Sentence, SentenceSegment } from '../engine/kernel/role.ts'
import { changedValueInSentence, nodeInSentence } from '../engine/kernel/role.ts'
import { findStepNumbersOfKeySteps } from '../engine/record/keySteps.ts'
import type { Recording } from '../engine/record/recording.ts'
import type { ScenarioKeyStep } from '../engine/scenario/scenario.ts'

/** A key step together with its step number in a recorded run. */
export interface LocatedKeyStep {
  readonly step: number
  readonly beat: ScenarioKeyStep
  /**
   * True if the key step was chosen automatically and is not in the scenario file. Its headline (`beat.claim`) is then
   * the ordinary narration of the step.
   */
  readonly isDerived?: boolean
}

/**
 * Finds the step number of each key step. Omits key steps whose event does not occur in the run.
 *
 * @param byEvent whether to also search by event name, which requires naming every event of the run.
 */
export function locateKeySteps(
  recording: Recording<unknown>,
  beats: readonly ScenarioKeyStep[],
  byEvent: boolean,
): LocatedKeyStep[] {
  const steps = findStepNumbersOfKeySteps(recording, beats, byEvent)
  return beats
    .flatMap((beat, i) => {
      const step = steps[i]
      return step === undefined ? [] : [{ step, beat }]
    })
    .sort((a, b) => a.step - b.step)
}

/**
 * Parses the claim (headline) of a key step into a sentence: `*text*` is highlighted, and `[name]` refers to a node.
 */
export function parseKeyStepHeadline(claim: string, addresses: readonly Address[]): Sentence {
  return claim.split(/(\*[^*]+\*|\[[^\]]+\])/).flatMap((part): SentenceSegment[] => {
    if (part === '') return []
    const inner = part.slice(1, -1)
    if (part.startsWith('*') && part.length > 2) return [changedValueInSentence(inner)]
    const address = part.startsWith('[') ? addresses.find((known) => String(known) === inner) : undefined
    return [address === undefined ? part : nodeInSentence(address)]
  })
}

/** Removes the asterisks and the brackets around node names from a claim. An interval such as (12, 17] stays. */
export function stripHeadlineMarkup(claim: string): string {
  return claim.replace(/\[([^[\](),]+)\]/g, '$1').replaceAll('*', '')
}

/** Returns a short form of a key step's headline (`claim`): the text before the first colon, without markup. */
export function shortenKeyStepHeadline(claim: string): string {
  return stripHeadlineMarkup(claim).replace(/:\s.*$|\.$/s, '')
}
