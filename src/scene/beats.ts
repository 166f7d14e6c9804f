import type { Address, Segment, Sentence } from '../engine/kernel/role.ts'
import { change, node } from '../engine/kernel/role.ts'
import { resolveKeySteps } from '../engine/record/keySteps.ts'
import type { Recording } from '../engine/record/recording.ts'
import type { Beat } from '../engine/scenario/scenario.ts'

/** A beat of a recorded run. */
export interface PlacedBeat {
  readonly step: number
  readonly beat: Beat
  /** Chosen from the run rather than written in its file. Its claim is the narration of the step. */
  readonly isDerived?: boolean
}

/**
 * Where the beats are; those whose event is not in the run are left out.
 *
 * @param byEvent whether to look for events, too: all of them are named for it.
 */
export function placeBeats(recording: Recording<unknown>, beats: readonly Beat[], byEvent: boolean): PlacedBeat[] {
  const steps = resolveKeySteps(recording, beats, byEvent)
  return beats
    .flatMap((beat, i) => {
      const step = steps[i]
      return step === undefined ? [] : [{ step, beat }]
    })
    .sort((a, b) => a.step - b.step)
}

/** What a beat claims, with what it marks and the nodes that it names. */
export function claimSentence(claim: string, addresses: readonly Address[]): Sentence {
  return claim.split(/(\*[^*]+\*|\[[^\]]+\])/).flatMap((part): Segment[] => {
    if (part === '') return []
    const inner = part.slice(1, -1)
    if (part.startsWith('*') && part.length > 2) return [change(inner)]
    const address = part.startsWith('[') ? addresses.find((known) => String(known) === inner) : undefined
    return [address === undefined ? part : node(address)]
  })
}

/** A claim without its marks. */
export function plainClaim(claim: string): string {
  return claim.replace(/[*[\]]/g, '')
}

/** A claim in few words: up to its first colon. */
export function shortClaim(claim: string): string {
  return plainClaim(claim).replace(/:\s.*$|\.$/s, '')
}
