import type { Address } from '../../../engine/kernel/role.ts'
import { isNodeCrashed } from '../../../engine/kernel/world.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import { distinctItems } from '../../../engine/text/collections.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { formatReplicaValue, type QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { listVersions, type ReplicaValue } from '../../../protocols/quorum/versions.ts'
import { findFieldChangeInCurrentStep, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import {
  type DisplayedPutAndGet,
  formatReplicaFreshness,
  latestVersionsOfKey,
  replicaFreshnessOf,
} from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { messagesOfQuorumOperation } from '../model/operationMessages.ts'
import { findWhyReplicaWasNotRead, REPLICA_NOT_READ_REASON_LABELS } from '../model/replicaReadStatus.ts'
import { buildReplicaCaptions, type ReplicaCaption } from '../model/schemeNotes.ts'
import { asQuorumReplicaState, isQuorumPut, quorumOperationsOnKey } from '../model/typedFrame.ts'
import { abbreviateVectorClocks, formatHandoffHint, formatShortWriteVersion } from '../text.ts'
import type { QuorumToggles } from '../toggles.ts'
import type { QuorumParticipants } from './replicaRow.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** The input for laying out the figure: the system at one step (`frame`), and data derived from that frame. */
export interface QuorumDrawingContext extends Pick<QuorumConfig, 'read' | 'scheme' | 'votes' | 'w' | 'r' | 'sloppy'> {
  readonly frame: Frame
  readonly shown: DisplayedPutAndGet
  readonly participants: QuorumParticipants
  readonly layout: QuorumStageLayout
  readonly toggles: QuorumToggles
  readonly selected?: Address
}

export type QuorumReplicaShape = ReturnType<typeof fitReplica>

interface ReplicaContent {
  /** `other` is a node that does not store the key, and `hinted` is such a node while it stores a hint for the key. */
  readonly look: 'value' | 'nil' | 'down' | 'other' | 'hinted'
  /** The stored value, or its siblings. */
  readonly values: readonly string[]
  /** Forms of the status line, from the longest to the shortest. */
  readonly statuses: readonly string[]
  readonly statusTone?: 'shared' | 'failed'
  /** Whether a newer value exists. An outdated value is dimmed. */
  readonly isOutdated?: boolean
  /** Whether the replica has the newest value. Its circle is filled. */
  readonly isNewest?: boolean
  readonly title?: string
  /** The value before the last step, if that step changed it. */
  readonly before?: string
  /** The replica's hints, votes or versions, or its role and the updates that it has applied. */
  readonly note?: ReplicaCaption
  /** The writes that the node stores for unreachable replicas. */
  readonly hint?: string
  readonly active?: boolean
  readonly selected?: boolean
}

/** The forms of the status line of a replica that is in the write quorum and in the read quorum. */
export const SHARED_REPLICA_STATUSES = ['in both quorums', 'in both']

const MIN_FONT_SIZE = 13
const MAX_VALUE_WIDTH_IN_RADII = 1.75
/** A circle widens for a long value, up to this width. */
const MAX_REPLICA_WIDTH = 140
const VALUE_PADDING = 5
/** The smallest circles that have space for a value, for two siblings, and for the old value above the new value. */
const MIN_RADIUS = { value: 12, siblings: 22, before: 29 } as const

/** Chooses the texts and font sizes that fit in a replica's circle and below it. */
export function fitReplica(name: QuorumNodeName, content: ReplicaContent, layout: QuorumStageLayout) {
  const { values, statuses, before, note, ...rest } = content
  const { radius, cell, titleSize, captionSize, captionYs } = layout
  const valueWidth = MAX_VALUE_WIDTH_IN_RADII * radius
  const maxTextWidth = Math.max(2 * radius - 4, Math.min(cell.width, MAX_REPLICA_WIDTH) - 2 * VALUE_PADDING - 6)
  const widthOf = (text: string) => estimateTextWidth(text, MIN_FONT_SIZE)
  /** Lists the values if they all fit. Otherwise, counts the others after the first: "pen +2". */
  function fitLine([first = 'NIL', ...others]: readonly string[]): string {
    const all = [first, ...others].join(' | ')
    const count = others.length > 0 ? ` +${others.length}` : ''
    return widthOf(all) <= maxTextWidth
      ? all
      : truncateTextToWidth(first, maxTextWidth - widthOf(count), MIN_FONT_SIZE) + count
  }
  const hasTwoLines = values.length > 1 && radius >= MIN_RADIUS.siblings
  const lines = (hasTwoLines ? [values.slice(0, 1), values.slice(1)] : [values]).map(fitLine)
  const oldValue = before && !hasTwoLines && radius >= MIN_RADIUS.before ? fitLine([before]) : undefined
  const showsValue = radius >= MIN_RADIUS.value && rest.look !== 'down' && rest.look !== 'other'
  const textWidth = showsValue ? Math.max(...[...lines, oldValue ?? ''].map(widthOf)) : 0
  const fittingSizes = lines.map((line) => valueWidth / estimateTextWidth(line, 1))
  const captionWidth = cell.width - 2
  // The status of a shared replica keeps its distance from the outline of the overlap.
  const statusWidth = captionWidth - (rest.statusTone === 'shared' ? 10 : 0)

  return {
    ...rest,
    name,
    at: layout.positions.get(name) as Point,
    /** The name, truncated to fit. */
    label: truncateTextToWidth(name, captionWidth, titleSize),
    /** The text in the circle: the value, or the siblings in at most two lines. */
    lines,
    showsValue,
    /** A value may come close to the circle's edge before the circle widens. */
    width: textWidth > 2 * radius - 4 ? textWidth + 2 * VALUE_PADDING : 2 * radius,
    valueSize: Math.max(MIN_FONT_SIZE, Math.min(radius * (hasTwoLines ? 0.4 : 0.58), ...fittingSizes)),
    /** Whether the last step changed the replica's data. */
    changed: before !== undefined,
    before: oldValue,
    status: (captionYs.status && firstTextThatFits(statuses, statusWidth, captionSize)) || '',
    note: note && { ...note, text: truncateTextToWidth(note.text, captionWidth, captionSize) },
  }
}

/**
 * Lays out all drawn storage nodes.
 *
 * @param shared The replicas that are marked as the overlap of the two quorums.
 */
export function layOutQuorumReplicas(scene: QuorumDrawingContext, shared: readonly QuorumNodeName[]) {
  const { frame, shown, participants, layout, selected, scheme, votes, toggles } = scene
  const { key } = shown
  const focus = getDisplayedStepDetails(frame)
  const latest = latestVersionsOfKey(frame, key)
  const missedWrite = findWriteMissedByRead(frame, shown.get)
  const notes = buildReplicaCaptions(frame, scheme, participants.replicas, key, votes)
  const copyIn = (copies: unknown) => (key === undefined ? undefined : (copies as Record<string, ReplicaValue>)?.[key])
  const { put } = shown
  const puts = quorumOperationsOnKey(frame, key).filter(isQuorumPut)
  const writers = distinctItems(puts.map(({ node }) => node))
  const isLatestPut = put && put.id === puts.at(-1)?.id
  const messagesOfPut = isLatestPut ? messagesOfQuorumOperation(frame, put.id) : []
  const freshnessOf = (name: QuorumNodeName) =>
    replicaFreshnessOf(copyIn(asQuorumReplicaState(frame.state(name))?.copies), latest)
  const doAllAgree = participants.replicas.every((name) => freshnessOf(name)?.kind === 'current')
  return layout.row.map((name) => {
    const state = asQuorumReplicaState(frame.state(name))
    const isOther = !participants.replicas.includes(name)
    const isDown = isNodeCrashed(frame, name)
    const copy = copyIn(state?.copies)
    const hint = state?.hints.map(formatHandoffHint).join(', ') || undefined
    const hinted = isOther ? state?.hints.find((item) => item.key === key)?.copy : undefined
    const versions = listVersions(hinted ?? copy)
    const clocks = participants.hasVersions && toggles.versions ? versions : []
    const whole = clocks.map(({ version }) => formatShortWriteVersion(version)).join(' | ')
    // A truncated version would be misleading, so every entry is shown, or none.
    const clockText = firstTextThatFits(
      [whole, ...abbreviateVectorClocks(clocks, writers)],
      layout.cell.width - 2,
      layout.captionSize,
    )
    const note: ReplicaCaption | undefined = hint
      ? { text: `hint: ${hint}`, leads: true }
      : (notes.get(name) ?? (clockText ? { text: clockText } : undefined))
    const freshness = freshnessOf(name)
    const hasDiscardedPut =
      clocks.length > 0 &&
      !clocks.some(({ value }) => value === put?.value) &&
      messagesOfPut.some(({ from, message }) => from === name && message.kind === 'ack')
    const readStatus =
      isDown || isOther || shown.handoff
        ? undefined
        : findWhyReplicaWasNotRead(frame, shown.get, missedWrite, name, copy)
    /** Whether the replica had the value that the get should have returned, but did not respond in time. */
    const missed = readStatus !== undefined && readStatus !== 'updatedSince'
    const change = isOther ? undefined : findFieldChangeInCurrentStep(focus, name, 'copies')

    /** Returns the most important thing to say about the replica. */
    function describeStatus(): Pick<ReplicaContent, 'statuses' | 'statusTone'> {
      // The figure shows a put and a later get together, so it must say which of the two a crash has affected.
      const write = shown.get && messagesOfPut.find(({ to }) => to === name)
      const wasDown = write?.lost === 'receiverDown'
      if (isDown) {
        const hasCrashedSince = write && !write.lost && freshness?.kind === 'current'
        return {
          statuses: [...(hasCrashedSince ? ['crashed after write'] : []), 'crashed', 'down'],
          statusTone: 'failed',
        }
      }
      if (wasDown && freshness?.kind === 'old') return { statuses: ['down during write', 'old'] }
      if (!isOther && !copy && scheme === 'quorum' && !scene.sloppy && put?.acks.includes(name))
        return { statuses: ['lost its data', 'lost'], statusTone: 'failed' }
      if (state?.refusing) return { statuses: ['refuses the next write', 'refuses'], statusTone: 'failed' }
      if (isOther) return { statuses: [hint || scene.sloppy ? 'fallback' : 'other keys'] }
      // A leader applies a write only after its followers, so it would look as if it had missed the write.
      if (freshness?.kind !== 'current' && state?.orders[key ?? '']?.entries.some(({ answered }) => !answered))
        return { statuses: ['write pending', 'pending'] }
      if (hasDiscardedPut)
        return { statuses: ['discarded the write', 'write discarded', 'discarded'], statusTone: 'failed' }
      if (readStatus)
        return {
          statuses: [REPLICA_NOT_READ_REASON_LABELS[readStatus]],
          statusTone: missed && readStatus !== 'answeredLate' ? 'failed' : undefined,
        }
      if (note?.differs) return { statuses: ['differs'], statusTone: 'failed' }
      if (scheme === 'everyone') return { statuses: [] }
      if (shared.includes(name) && freshness?.kind === 'current' && scheme === 'quorum')
        return { statuses: SHARED_REPLICA_STATUSES, statusTone: 'shared' }
      if (doAllAgree && !copy?.siblings) return { statuses: ['up to date', 'latest'] }
      const word = formatReplicaFreshness(freshness)
      const isAdjective = freshness?.kind === 'old' || freshness?.kind === 'current'
      return { statuses: isAdjective ? [`${word} value${copy?.siblings ? 's' : ''}`, word] : [word] }
    }

    const content: ReplicaContent = {
      look: isDown ? 'down' : hinted ? 'hinted' : isOther ? 'other' : copy === undefined ? 'nil' : 'value',
      values: versions.map(({ value }) => value),
      ...(toggles.status ? describeStatus() : { statuses: [] }),
      isOutdated: freshness?.kind === 'old' && scheme !== 'everyone',
      isNewest: freshness?.kind === 'current' && scheme !== 'everyone',
      title: [
        `${name}: ${isDown ? 'down, ' : ''}${isOther ? 'not in the replica set of this key' : formatReplicaValue(copy)}`,
        missed && 'not in the read quorum',
        note?.text,
      ]
        .filter(Boolean)
        .join(', '),
      before: change && formatReplicaValue(copyIn(change.before)),
      note: toggles.status && (!isDown || votes || hint) ? note : undefined,
      hint,
      active: frame.cursor > 0 && focus.nodes[0] === name,
      selected: name === selected,
    }
    return { ...fitReplica(name, content, layout), age: freshness?.kind, readStatus, missed }
  })
}
