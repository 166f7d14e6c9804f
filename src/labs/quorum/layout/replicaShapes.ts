import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { formatReplicaValue, type QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { listVersions, type ReplicaValue } from '../../../protocols/quorum/versions.ts'
import { findFieldChangeInCurrentStep, getDisplayedStepDetails } from '../../../scene/frameFocus.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import {
  type DisplayedPutAndGet,
  formatReplicaFreshness,
  latestVersionsOfKey,
  replicaFreshnessOf,
} from '../model/displayedOperations.ts'
import { findWriteMissedByRead } from '../model/missedPut.ts'
import { findWhyReplicaWasNotRead, REPLICA_NOT_READ_REASON_LABELS } from '../model/replicaReadStatus.ts'
import { buildReplicaCaptions, type ReplicaCaption } from '../model/schemeNotes.ts'
import { asQuorumReplicaState } from '../model/typedFrame.ts'
import { formatHandoffHint } from '../text.ts'
import type { QuorumToggles } from '../toggles.ts'
import type { QuorumParticipants } from './replicaRow.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** The input for laying out the figure: the system at one step (`frame`), and data derived from that frame. */
export interface QuorumDrawingContext extends Pick<QuorumConfig, 'read' | 'scheme' | 'votes'> {
  readonly frame: Frame
  readonly shown: DisplayedPutAndGet
  readonly participants: QuorumParticipants
  readonly layout: QuorumStageLayout
  readonly toggles: QuorumToggles
  readonly selected?: Address
}

export type QuorumReplicaShape = ReturnType<typeof fitReplica>

interface ReplicaContent {
  /** `other` is a node that does not store the key. */
  readonly look: 'value' | 'nil' | 'down' | 'other'
  /** The stored value, or its siblings. */
  readonly values: readonly string[]
  /** Forms of the status line, from the longest to the shortest. */
  readonly statuses: readonly string[]
  readonly statusTone?: 'shared' | 'failed'
  /** Whether a newer value exists. An outdated value is dimmed. */
  readonly isOutdated?: boolean
  readonly title?: string
  /** The value before the last step, if that step changed it. */
  readonly before?: string
  /** The replica's votes, or its role and the updates that it has applied. */
  readonly note?: ReplicaCaption
  /** The writes that the node stores for unreachable replicas. They take the place of the note. */
  readonly hints?: readonly string[]
  readonly active?: boolean
  readonly selected?: boolean
}

/** The forms of the status line of a replica that is in the write quorum and in the read quorum. */
export const SHARED_REPLICA_STATUSES = ['in both quorums', 'in both']

const MIN_FONT_SIZE = 13
const MAX_VALUE_WIDTH_IN_RADII = 1.75
/** The smallest circles that have space for a value, for two siblings, and for the old value above the new value. */
const MIN_RADIUS = { value: 12, siblings: 22, before: 29 } as const
/** The horizontal padding of the label that lists a node's hints. */
const HINT_PADDING = 20

/** Chooses the texts and font sizes that fit in a replica's circle and below it. */
export function fitReplica(name: QuorumNodeName, content: ReplicaContent, layout: QuorumStageLayout) {
  const { values, statuses, before, note, hints = [], ...rest } = content
  const { radius, cell, titleSize, captionSize, captionYs } = layout
  const valueWidth = MAX_VALUE_WIDTH_IN_RADII * radius
  const fitValue = (value: string) => truncateTextToWidth(value, valueWidth, MIN_FONT_SIZE)
  const [first = 'NIL', ...others] = values
  // A circle fits at most two lines, so the second line may be a count such as "+2".
  const siblings = [first, ...(others.length > 1 ? [`+${others.length}`] : others)]
  const lines = (radius < MIN_RADIUS.siblings ? [siblings.join(' | ')] : siblings).map(fitValue)
  const fittingSizes = lines.map((line) => valueWidth / estimateTextWidth(line, 1))
  const captionWidth = cell.width - 2
  // The status of a shared replica keeps its distance from the outline of the overlap.
  const statusWidth = captionWidth - (rest.statusTone === 'shared' ? 10 : 0)
  const moreHints = hints.length > 1 ? ` +${hints.length - 1}` : ''
  const hintWidth = captionWidth - HINT_PADDING - estimateTextWidth(moreHints, MIN_FONT_SIZE)
  const hint = hints[0] && truncateTextToWidth(hints[0], hintWidth, MIN_FONT_SIZE) + moreHints
  return {
    ...rest,
    name,
    at: layout.positions.get(name) as Point,
    /** The name, truncated to fit. */
    label: truncateTextToWidth(name, captionWidth, titleSize),
    /** The text in the circle: the value, or one line per sibling. */
    lines,
    showsValue: radius >= MIN_RADIUS.value && (rest.look === 'value' || rest.look === 'nil'),
    valueSize: Math.max(MIN_FONT_SIZE, Math.min(radius * (lines.length > 1 ? 0.4 : 0.58), ...fittingSizes)),
    /** Whether the last step changed the replica's data. */
    changed: before !== undefined,
    before: before && lines.length === 1 && radius >= MIN_RADIUS.before ? fitValue(before) : undefined,
    status: (captionYs.status && statuses.find((text) => estimateTextWidth(text, captionSize) <= statusWidth)) || '',
    note: note && !hint ? { ...note, text: truncateTextToWidth(note.text, captionWidth, captionSize) } : undefined,
    hint: hint ? { text: hint, width: estimateTextWidth(hint, MIN_FONT_SIZE) + HINT_PADDING } : undefined,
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
  return layout.row.map((name) => {
    const state = asQuorumReplicaState(frame.state(name))
    const isOther = !participants.replicas.includes(name)
    const isDown = frame.status(name) === 'crashed'
    const copy = copyIn(state?.copies)
    const note = notes.get(name)
    const hints = state?.hints.map(formatHandoffHint) ?? []
    const freshness = replicaFreshnessOf(copy, latest)
    const readStatus =
      isDown || isOther ? undefined : findWhyReplicaWasNotRead(frame, shown.get, missedWrite, name, copy)
    /** Whether the replica had the value that the get should have returned, but did not respond in time. */
    const missed = readStatus !== undefined && readStatus !== 'updatedSince'
    const change = isOther ? undefined : findFieldChangeInCurrentStep(focus, name, 'copies')

    /** Returns the most important thing to say about the replica. */
    function describeStatus(): Pick<ReplicaContent, 'statuses' | 'statusTone'> {
      if (isDown) return { statuses: ['crashed', 'down'], statusTone: 'failed' }
      if (state?.refusing) return { statuses: ['refuses the next write', 'refuses'], statusTone: 'failed' }
      if (isOther) return { statuses: [hints.length > 0 ? 'fallback' : 'other keys'] }
      if (readStatus)
        return { statuses: [REPLICA_NOT_READ_REASON_LABELS[readStatus]], statusTone: missed ? 'failed' : undefined }
      if (note?.differs) return { statuses: ['differs'], statusTone: 'failed' }
      if (scheme === 'everyone') return { statuses: [] }
      if (shared.includes(name) && freshness?.kind === 'current' && scheme === 'quorum')
        return { statuses: SHARED_REPLICA_STATUSES, statusTone: 'shared' }
      const word = formatReplicaFreshness(freshness)
      const isAdjective = freshness?.kind === 'old' || freshness?.kind === 'current'
      return { statuses: isAdjective ? [`${word} value${copy?.siblings ? 's' : ''}`, word] : [word] }
    }

    const content: ReplicaContent = {
      look: isDown ? 'down' : isOther ? 'other' : copy === undefined ? 'nil' : 'value',
      values: listVersions(copy).map(({ value }) => value),
      ...(toggles.status ? describeStatus() : { statuses: [] }),
      isOutdated: freshness?.kind === 'old' && scheme !== 'everyone',
      title: [
        `${name}: ${isDown ? 'down, ' : ''}${isOther ? 'not in the replica set of this key' : formatReplicaValue(copy)}`,
        missed && 'not in the read quorum',
        note?.text,
        hints.length > 0 && `stores hints: ${hints.join(', ')}`,
      ]
        .filter(Boolean)
        .join(', '),
      before: change && formatReplicaValue(copyIn(change.before)),
      note: toggles.status && (!isDown || votes !== undefined) ? note : undefined,
      hints,
      active: focus.nodes[0] === name,
      selected: name === selected,
    }
    return { ...fitReplica(name, content, layout), age: freshness?.kind, readStatus, missed }
  })
}
