import type { MessageId } from '../engine/kernel/instruction.ts'
import type { Address } from '../engine/kernel/role.ts'
import { isNodeUp } from '../engine/kernel/world.ts'
import type { Frame } from '../engine/record/frame.ts'
import type { Recording } from '../engine/record/recording.ts'
import { lastPseudocodeLineId } from '../engine/record/step.ts'
import type { PseudocodeProcedure } from '../engine/run/protocol.ts'
import { distinctItems } from '../engine/text/collections.ts'
import { findPseudocodeLine } from '../narration/stepSentence.ts'
import { messagesMentionedInNarration } from './visibleMessages.ts'

type AnyRecording = Recording

/** A search examines at most this many consecutive steps, so that it never blocks the page. */
const MAX_SEARCHED_STEPS = 400

/**
 * Calls `find` on one frame after another and returns the first defined result. The search begins at the cursor; if
 * that fails, it begins again at the start of the run. It skips background events, such as regular heartbeats.
 */
export function searchFramesFromCursor<Found>(
  recording: AnyRecording,
  cursor: number,
  find: (frame: Frame) => Found | undefined,
): { readonly step: number; readonly found: Found } | undefined {
  for (let step of [Math.max(cursor, recording.stopAfter(0)), recording.stopAfter(0)]) {
    for (let count = 0; count < MAX_SEARCHED_STEPS; count++) {
      const found = find(recording.frame(step))
      if (found !== undefined) return { step, found }
      const next = recording.stopAfter(step)
      if (next <= step) break
      step = next
    }
  }
  return undefined
}

/** Returns a message between two different nodes that the narration of this step mentions. */
export function suggestMessageToDrop(frame: Frame): MessageId | undefined {
  return messagesMentionedInNarration(frame).find(({ from, to }) => from !== to)?.id
}

/**
 * Returns one of the pseudocode lines in `lines` that ran in the frame's last step. Only the procedure that ran last is
 * searched.
 */
export function suggestLineToDisable(
  { last }: Frame,
  listing: readonly PseudocodeProcedure[],
  lines: readonly string[],
): string | undefined {
  const running = last && lastPseudocodeLineId(last)
  const procedure = findPseudocodeLine(listing, running ?? '')?.procedure
  return procedure?.lines.find(({ id }) => lines.includes(id) && last?.notes.some(({ line }) => line === id))?.id
}

/**
 * Suggests a step at which the user could inject a fault. This is normally the current step. At the start or near the
 * end of the run, it is the middle step, so that the fault has a visible effect.
 */
export function suggestStepToInjectFault(recording: AnyRecording, cursor: number): number {
  const next = recording.stopAfter(cursor)
  if (cursor > 0 && recording.stopAfter(next) > next) return cursor
  return recording.stopAt(Math.ceil(recording.timelinePositionOf(recording.length) / 2))
}

/**
 * Returns the running nodes, with the best node to crash first. Nodes that share their role with many others, such as
 * workers or replicas, come first. Among those, the node that acts soonest comes first.
 */
export function suggestNodesToCrash(recording: AnyRecording, cursor: number): readonly Address[] {
  const frame = recording.frame(cursor)
  const upcoming = recording.steps.slice(cursor, cursor + MAX_SEARCHED_STEPS).map(({ node }) => node)
  const running = distinctItems([...upcoming, ...frame.addresses]).filter(
    (node): node is Address => node !== null && isNodeUp(frame, node),
  )
  const roleOf = (node: Address) => (frame.state(node) as { role?: unknown } | undefined)?.role
  const nodesByRole = Map.groupBy(running, roleOf)
  // A crashed client shows nothing about how the system tolerates faults.
  const peersOf = (node: Address) => (roleOf(node) === 'client' ? 0 : (nodesByRole.get(roleOf(node))?.length ?? 0))
  return running.sort((a, b) => peersOf(b) - peersOf(a))
}
