// On the clock, a repair passes too quickly for the marks of single steps. The ring shows all successors instead.
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import type { DisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { isChordMessageFollowed } from '../builder/pace.ts'
import type { ChordFrame } from '../typedRun.ts'
import type { ChordRingShapes } from './ringShapes.ts'
import type { RingViewport } from './ringViewport.ts'
import { buildChordStageShapes, type ChordStageInputs } from './stageShapes.ts'

export const REPAIR_TOGGLES = { pointers: true, interval: false, route: false, distances: false } as const

/** Whether a user's lookup, read or write is in progress, or ends in this step. */
export const isServingUser = ({ operations, recording, cursor }: ChordFrame): boolean =>
  operations.some(({ id }) => recording.returnedStep(id) >= cursor && Number.isFinite(recording.returnedStep(id)))

/** Keeps a step's changes of neighbors, and highlights no other node than theirs and that of the card. */
export function focusOnRepair(step: DisplayedStepDetails, nodeOfCard: DhtId | undefined): DisplayedStepDetails {
  const changes = step.changes.filter(({ field }) => field !== 'fingers')
  const nodes = [...changes.map(({ node }) => node), ...(nodeOfCard === undefined ? [] : [nodeOfCard])]
  return { lastStep: undefined, nextArrival: undefined, changes, nodes }
}

export function buildRepairShapes(viewport: RingViewport, inputs: ChordStageInputs): ChordRingShapes {
  const { recording } = inputs.frame
  const shapes = buildChordStageShapes(viewport, { ...inputs, fingers: undefined })
  const messages = shapes.messages.filter(({ id }) => {
    const record = recording.message(id)
    return record !== undefined && isChordMessageFollowed(record, recording)
  })
  return { ...shapes, messages }
}
