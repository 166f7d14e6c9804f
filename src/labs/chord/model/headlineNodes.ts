import type { StateFieldChange } from '../../../engine/record/step.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import { isKeyHandover } from '../../../narration/chord/keyHandover.ts'
import type { DhtId } from '../../../protocols/dht/identifiers.ts'
import { type DisplayedStepDetails, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import type { SceneInput, SceneKeyStep } from '../../../scene/sceneInput.ts'
import type { ChordFrame } from '../typedRun.ts'
import { CHORD_POINTER_NAMES, type ChordPointerName } from './pointerChanges.ts'

/** The key steps that an author has written, by step number. */
export type WrittenKeySteps = ReadonlyMap<number, Pick<SceneKeyStep, 'subjects' | 'checkedPaths'>>

const CHECKED_POINTER = /^nodes\.(\d+)\.(successor|predecessor)/

/** Returns the nodes that the frame's key step is about, the most important first. */
export const listHeadlineNodes = (frame: ChordFrame, headlines?: WrittenKeySteps): DhtId[] =>
  (headlines?.get(frame.cursor)?.subjects.nodes ?? []).map(Number).filter((id) => frame.status(id) !== undefined)

/**
 * Adds the nodes that a key step's headline names to the nodes of the step, so that the figure does not dim them.
 *
 * If the step changes one pointer but the headline's checks are about other pointers, the result describes how those
 * pointers have changed since the previous key step.
 */
export function getStepDetailsWithHeadline(frame: ChordFrame, headlines?: WrittenKeySteps): DisplayedStepDetails {
  const step = getDisplayedStepDetails(frame)
  // An outcome about an earlier loss has nothing to do with the node that happened to run last.
  const loss = frame.recording.message(frame.featuredMessages?.[0] ?? -1)
  if (loss?.lost && loss.endStep < frame.cursor)
    return { ...step, nodes: distinctItems([loss.from, loss.to, ...step.changes.map(({ node }) => node)]) }
  const named = listHeadlineNodes(frame, headlines)
  const checked = (headlines?.get(frame.cursor)?.checkedPaths ?? []).flatMap((path) => {
    const [, node, field] = CHECKED_POINTER.exec(path) ?? []
    return field ? { node: Number(node), field: field as ChordPointerName } : []
  })
  const changed = step.changes.filter(({ field }) => CHORD_POINTER_NAMES.some((name) => name === field))
  const isAboutStep = changed.some((a) => checked.some((b) => a.node === b.node && a.field === b.field))
  if (isAboutStep || [changed, checked, named].some(({ length }) => length === 0))
    return { ...step, nodes: distinctItems([...step.nodes, ...named]) }
  const previous = Math.max(0, ...[...(headlines?.keys() ?? [])].filter((index) => index < frame.cursor))
  const changes = checked.flatMap(({ node, field }): StateFieldChange[] => {
    const [before, after] = [previous, frame.cursor].map((at) => frame.recording.stateAt(node, at)?.[field] ?? null)
    return before !== after && named.includes(node) ? [{ node, field, before, after }] : []
  })
  return { ...step, lastStep: undefined, changes, nodes: distinctItems(named) }
}

/** A key step at the arrival of keys also shows the change that has sent them, unless an earlier key step has shown it. */
export function addStartOfHandover(
  details: DisplayedStepDetails,
  { frame, recording, keySteps = [] }: Pick<SceneInput, 'frame' | 'recording' | 'keySteps'>,
): DisplayedStepDetails {
  const { last } = frame
  const previous = keySteps[keySteps.findIndex(({ step }) => step === frame.cursor) - 1]
  if (!previous || !last?.causedBy || previous.step >= last.causedBy || !isKeyHandover(last)) return details
  const start = getDisplayedStepDetails(recording.frame(last.causedBy))
  return {
    ...details,
    lastStep: start.lastStep,
    changes: [...start.changes, ...details.changes],
    nodes: distinctItems([...start.nodes, ...details.nodes]),
  }
}
