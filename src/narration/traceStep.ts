import { diffLargeValues } from '../engine/record/difference.ts'
import {
  lastPseudocodeLineId,
  type MessageRecord,
  type StateFieldChange,
  type Step,
  stateChangesOf,
} from '../engine/record/step.ts'
import type { StepNote } from '../engine/record/stepNote.ts'
import type { Scenario } from '../engine/scenario/scenario.ts'
import { withInfinityAsText } from '../engine/text/withInfinityAsText.ts'
import type { TraceStep } from '../libraryTypes.ts'
import type { AnyProtocol } from './registry.ts'
import { findPseudocodeLine, narrateStepAsText } from './stepSentence.ts'

/** The fields of a sent message that are printed in the trace line of the step that sent it. */
type SentMessage = Pick<MessageRecord, 'id' | 'to' | 'message' | 'dueAt_us'>

/**
 * Returns a function that converts a step and its sent messages to the object that `trace` prints.
 *
 * @param isFull whether to include large fields in full, instead of only their changed entries.
 */
export function createTraceStepFormatter(
  protocol: AnyProtocol,
  scenario: Scenario,
  isFull: boolean,
): (step: Step, sent: readonly SentMessage[]) => TraceStep {
  const listing = protocol.listing(scenario)
  const lines = new Map<string, ReturnType<typeof findPseudocodeLine>>()
  const findLineById = (id: string) => {
    if (!lines.has(id)) lines.set(id, findPseudocodeLine(listing, id))
    return lines.get(id)
  }
  return (step, sent) => {
    const lineId = lastPseudocodeLineId(step)
    const found = lineId === undefined ? undefined : findLineById(lineId)
    const { messageId } = step
    const changes = stateChangesOf(step)
    return {
      index: step.index,
      time_us: step.time_us,
      kind: step.kind,
      node: step.node,
      from: step.from,
      message:
        messageId === null ? null : { id: messageId, label: protocol.label(step.input), ...(step.input as object) },
      command: step.kind === 'command' ? step.input : null,
      listing: found?.procedure.name ?? null,
      line: found?.line.text ?? null,
      condition: formatLastCondition(step.notes),
      says: narrateStepAsText(step, protocol),
      changes: isFull ? changes : changes.map((change) => omitUnchangedEntries(change, protocol.maxWholeTraceValues)),
      sent: sent.map(({ id, to, message, dueAt_us }) => ({
        id,
        to,
        label: protocol.label(message),
        arrives_us: dueAt_us ?? null,
      })),
      causedBy: step.causedBy,
      mark: step.milestone?.label ?? null,
      mark_id: step.milestone?.id ?? null,
    }
  }
}

/**
 * Prepares a step for `JSON.stringify`. The search for Infinity would slow down the long traces of the other labs, whose
 * values are not the user's.
 */
export const toPrintedTraceStep = (step: TraceStep, { lab }: Scenario): unknown =>
  lab === 'custom' ? withInfinityAsText(step) : step

/** Shortens the before and after values of a large state field, so that they contain only the changed entries. */
function omitUnchangedEntries(change: StateFieldChange, maxValues: number | undefined): TraceStep['changes'][number] {
  const difference = diffLargeValues(change.before, change.after, maxValues)
  return difference === undefined ? change : { ...change, ...difference, partial: true }
}

/** Formats the last condition that the step evaluated, with its outcome. */
function formatLastCondition(notes: readonly StepNote[]): string | null {
  const evaluated = notes.findLast((note) => note.outcome !== undefined)
  return evaluated === undefined ? null : `${evaluated.value} → ${evaluated.outcome}`
}
