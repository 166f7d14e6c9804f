import { Recorder } from '../../../engine/record/recorder.ts'
import { narratedChordProtocol } from '../../../narration/chord/protocol.ts'
import type { ChordActionInput, ChordConfig } from '../../../protocols/chord/config.ts'
import type { ChordState } from '../../../protocols/chord/messages.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { writeInNotation } from '../../../protocols/dht/notation.ts'
import { createProblemScenarioHeader, readProblemScenario } from '../../observedRun.ts'
import type { ScenarioDocument } from '../../system.ts'
import { type ChordRecording, type NumberedKeyStep, nameKeySteps } from '../exerciseKeySteps.ts'
import type { PracticeRing } from '../ring.ts'
import { configOfRing } from '../ringSystem.ts'

interface LessonTexts {
  readonly title: string
  /** The main idea, which the card at the end of the run shows. */
  readonly summary: string
}

interface LessonScript extends LessonTexts {
  readonly config?: Partial<ChordConfig>
  readonly actions: readonly ChordActionInput[]
  narrate(recording: ChordRecording): NumberedKeyStep[]
}

/** Menus and lectures show these texts too, so they are stored in the ring's notation. */
export const writeLessonTexts = ({ notation }: PracticeRing, { title, summary }: LessonTexts): LessonTexts => ({
  title: writeInNotation(title, notation),
  summary: writeInNotation(summary, notation),
})

/** Runs a lesson's actions on the ring, and returns the scenario with the key steps of that run. */
export function createLessonScenario(ring: PracticeRing, script: LessonScript): ScenarioDocument {
  const document = {
    ...createProblemScenarioHeader('chord', script.title),
    ...writeLessonTexts(ring, script),
    config: { ...configOfRing(ring), ...script.config },
    actions: script.actions,
  }
  const recorder = new Recorder(narratedChordProtocol, readProblemScenario(narratedChordProtocol, document))
  recorder.advance(Number.POSITIVE_INFINITY)
  const keySteps = nameKeySteps(script.narrate(recorder.recording), recorder.recording)
  if (ring.rule === 'successor' || keySteps.some(({ show }) => show?.allFingers))
    return { ...document, beats: keySteps }
  // The other lessons are not about fingers, and a finger table would take the place of the nodes' cards.
  return { ...document, beats: keySteps.map((keyStep) => ({ ...keyStep, show: { fingers: false, ...keyStep.show } })) }
}

/** Returns the first step after which a node's state meets the condition. */
export const findStepWhere = (recording: ChordRecording, id: DhtId, isMet: (state: ChordState) => boolean): number =>
  recording.steps.findIndex(({ node, after }) => node === id && after && isMet(after)) + 1

export const checkKeyIsStored = (node: DhtId, key: DhtId): NumberedKeyStep['check'][number] => ({
  path: `nodes.${node}.keys.${key}`,
  equals: `V${key}`,
})
