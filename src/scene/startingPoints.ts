import type { MessageId } from '../engine/kernel/instruction.ts'
import type { Address } from '../engine/kernel/role.ts'
import type { Frame } from '../engine/record/frame.ts'
import type { Recording } from '../engine/record/recording.ts'
import { lastPseudocodeLineId } from '../engine/record/step.ts'
import type { PseudocodeProcedure } from '../engine/run/protocol.ts'
import { messagesMentionedInNarration } from './visibleMessages.ts'

type AnyRecording = Recording<unknown>

/** A search looks at no more steps than this on each side of the cursor, so that it never blocks the page. */
const MAX_SEARCHED_STEPS = 400

/**
 * Returns the first result of `find`, searching from the cursor and then from the start of the run. Skips background
 * events.
 */
export function findInFramesFromCurrentStep<Found>(
  recording: AnyRecording,
  cursor: number,
  find: (frame: Frame<unknown>) => Found | undefined,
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
export function suggestMessageToDrop(frame: Frame<unknown>): MessageId | undefined {
  return messagesMentionedInNarration(frame).find(({ from, to }) => from !== to)?.id
}

/** Returns one of `lines` that belongs to the running procedure and ran in this step. */
export function suggestLineToDisable(
  { last }: Frame<unknown>,
  listing: readonly PseudocodeProcedure[],
  lines: readonly string[],
): string | undefined {
  const running = last && lastPseudocodeLineId(last)
  const procedure = listing.find((candidate) => candidate.lines.some(({ id }) => id === running))
  return procedure?.lines.find(({ id }) => lines.includes(id) && last?.notes.some(({ line }) => line === id))?.id
}

/** Returns the cursor, or the middle of the run if too few steps follow the cursor to show the effect of a fault. */
export function suggestStepForFault(recording: AnyRecording, cursor: number): number {
  const next = recording.stopAfter(cursor)
  if (cursor > 0 && recording.stopAfter(next) > next) return cursor
  return recording.stopAt(Math.ceil(recording.timelinePositionOf(recording.length) / 2))
}

/**
 * The running nodes, with the most instructive crash first. That is a node with a common role, such as a worker or
 * a replica, that the run is about to need.
 */
export function suggestNodesToCrash(recording: AnyRecording, cursor: number): readonly Address[] {
  const frame = recording.frame(cursor)
  const upcoming = recording.steps.slice(cursor, cursor + MAX_SEARCHED_STEPS).map(({ node }) => node)
  const running = [...new Set([...upcoming, ...frame.addresses])].filter(
    (node): node is Address => node !== null && frame.status(node) === 'up',
  )
  const roleOf = (node: Address) => (frame.state(node) as { role?: unknown } | undefined)?.role
  const counts = new Map<unknown, number>()
  for (const node of running) counts.set(roleOf(node), (counts.get(roleOf(node)) ?? 0) + 1)
  const peersOf = (node: Address) => counts.get(roleOf(node)) ?? 0
  return running.sort((a, b) => peersOf(b) - peersOf(a))
}
