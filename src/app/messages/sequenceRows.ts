import type { Address } from '../../engine/kernel/role.ts'
import type { MessageRecord } from '../../engine/record/step.ts'
import { distinctItems } from '../../engine/text/collections.ts'
import { capitalize } from '../../engine/text/plural.ts'
import { notationOf } from '../../narration/notationOf.ts'
import { formatNodeName } from '../../scene/nodeName.ts'
import type { MessageRow, SequenceLane, SequenceRow } from '../../scene/sequenceDiagram.ts'
import type { LanesOfMessage, SharedLabViews } from '../../scene/sharedLabViews.ts'
import type { MessagesOfSteps } from '../../store/player/messagesOfSteps.ts'
import { listMessagesOfRun } from '../../store/player/messagesOfSteps.ts'
import type { LoadedRun } from '../../store/session/openRun.ts'
import { describeStepEvent } from '../../ui/timeline/timelineText.ts'

/** A longer diagram has pages. Each page has a lane for every node in its messages. */
export const MESSAGES_PER_PAGE = 100

const FAULT_KINDS: ReadonlySet<string> = new Set(['crash', 'recover', 'partition', 'heal'])

/** The title of the steps that follow step `after`. */
export interface SequenceHeading {
  readonly after: number
  readonly text: string
}

export interface DiagramSource extends Pick<LoadedRun, 'recording' | 'protocol' | 'length'> {
  readonly lab: SharedLabViews | undefined
}

const lanesOf = ({ lab, recording }: DiagramSource, record: MessageRecord): LanesOfMessage =>
  lab?.findLanes?.(record, recording) ?? { from: record.from, to: record.to }

/**
 * Returns the lanes in the same order for every step: by their first messages in the run, but with numbered
 * nodes such as w1 and w2 together.
 */
export function listSequenceLanes(source: DiagramSource): SequenceLane[] {
  const { recording, protocol, length } = source
  const { write, formatNode } = notationOf(protocol, recording)
  const ends = listMessagesOfRun(recording, length).messages.map((record) => lanesOf(source, record))
  const nodes = distinctItems(ends.flatMap(({ from, to }) => [from, to]))
  const groups = Map.groupBy(nodes, (node) => String(node).replace(/\d+$/, ''))
  const byNumber = (a: Address, b: Address) => String(a).localeCompare(String(b), 'en', { numeric: true })
  return [...groups.values()]
    .flatMap((group) => group.toSorted(byNumber))
    .map((node) => ({
      node,
      name: write(formatNodeName(node)),
      shortName: formatNode(node),
    }))
}

/** Returns one page of a diagram: its messages, and between them the faults and the headings. */
export function listSequenceRows(
  source: DiagramSource,
  { messages, sentEarlier, from, to }: MessagesOfSteps,
  page: number,
  headings: readonly SequenceHeading[] = [],
): SequenceRow[] {
  const { recording, protocol, lab } = source
  const { write } = notationOf(protocol, recording)
  const offset = page * MESSAGES_PER_PAGE
  const ofPage = messages.slice(offset, offset + MESSAGES_PER_PAGE)
  // The pages divide the steps among them.
  const after = messages[offset - 1]?.sentStep ?? from
  const last = messages.length > offset + MESSAGES_PER_PAGE ? (ofPage.at(-1)?.sentStep ?? to) : Number.POSITIVE_INFINITY

  function toRow(record: MessageRecord, number?: number): MessageRow {
    const status = record.endStep > to ? 'inFlight' : record.lost === undefined ? 'delivered' : 'lost'
    const label = write(
      lab?.formatMessage?.(record.message) ?? protocol.label(record.message, recording.frame(record.sentStep)),
    )
    const text = `${number === undefined ? `${label}, sent earlier` : `${number}. ${label}`}${status === 'lost' ? ' (lost)' : ''}`
    const end_us = recording.step(record.endStep)?.time_us ?? Number.POSITIVE_INFINITY
    return { ...lanesOf(source, record), record, status, text, end_us, isSentEarlier: number === undefined }
  }
  const usedHeadings = distinctItems(
    ofPage.flatMap(({ sentStep }) => headings.findLast((heading) => heading.after < sentStep) ?? []),
  )
  const rows: { readonly step: number; readonly row: SequenceRow }[] = [
    ...usedHeadings.map((heading) => ({
      step: heading.after + 0.5,
      row: { text: write(heading.text), isFault: false },
    })),
    ...recording.steps
      .slice(after, Math.min(last, to))
      .filter(({ kind }) => FAULT_KINDS.has(kind))
      .map((step) => ({
        step: step.index,
        row: { text: capitalize(write(describeStepEvent(step, protocol))), isFault: true },
      })),
    ...sentEarlier
      .filter(({ endStep }) => endStep > after && endStep <= last)
      .map((record) => ({ step: record.endStep, row: toRow(record) })),
    ...ofPage.map((record, i) => ({ step: record.sentStep, row: toRow(record, offset + i + 1) })),
  ]
  return rows.toSorted((a, b) => a.step - b.step).map(({ row }) => row)
}
