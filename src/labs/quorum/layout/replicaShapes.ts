import type { Address } from '../../../engine/kernel/role.ts'
import type { Frame } from '../../../engine/record/frame.ts'
import type { QuorumConfig } from '../../../protocols/quorum/config.ts'
import { formatReplicaValue, type QuorumNodeName } from '../../../protocols/quorum/messages.ts'
import { listVersions, type ReplicaValue, type WriteVersion } from '../../../protocols/quorum/versions.ts'
import { type DisplayedStepDetails, findFieldChangeInCurrentStep } from '../../../scene/frameFocus.ts'
import { truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import type { Point } from '../../../scene/graphics/geometry.ts'
import { type DisplayedPutAndGet, formatReplicaFreshness, replicaFreshnessOf } from '../model/displayedOperations.ts'
import type { WriteMissedByRead } from '../model/missedPut.ts'
import { findWhyReplicaWasNotRead, REPLICA_NOT_READ_REASON_LABELS } from '../model/replicaReadStatus.ts'
import type { ReplicaCaption } from '../model/schemeNotes.ts'
import { asQuorumReplicaState } from '../model/typedFrame.ts'
import { layOutHandoffHint } from './hintShapes.ts'
import type { QuorumParticipants } from './replicaRow.ts'
import type { QuorumStageLayout } from './stageLayout.ts'

/** The smallest font size of the value in a replica's circle. */
const MIN_FONT_SIZE = 13
export const MAX_VALUE_WIDTH_IN_REPLICA_RADII = 1.8
/** The maximum width of a name, as a fraction of the spacing between replicas. */
const NAME_WIDTH = 0.86
const NOTE_FONT_SIZE = 13

/** The input for laying out the figure: the system at one step (`frame`), and data derived from that frame. */
export interface QuorumDrawingContext extends Partial<Pick<QuorumConfig, 'read' | 'scheme' | 'votes'>> {
  readonly frame: Frame
  readonly focus: DisplayedStepDetails
  readonly shown: DisplayedPutAndGet
  readonly cast: QuorumParticipants
  readonly layout: QuorumStageLayout
  readonly selected?: Address

  /** Whether outcomes get a badge such as fresh, stale, NIL or refused. True if the run has a network partition. */
  readonly labelled?: boolean
}

export function layOutQuorumReplica(
  name: QuorumNodeName,
  { frame, focus, shown, cast, layout, selected, scheme, votes }: QuorumDrawingContext,
  latest: readonly WriteVersion[],
  missed: WriteMissedByRead | undefined,
  note: ReplicaCaption | undefined,
) {
  const { key } = shown
  const state = asQuorumReplicaState(frame.state(name))
  const isOther = !cast.replicas.includes(name)
  const isDown = frame.status(name) === 'crashed'
  const copy = key === undefined ? undefined : state?.copies[key]
  const readStatus = isDown || isOther ? undefined : findWhyReplicaWasNotRead(frame, shown.get, missed, name, copy)
  const age = replicaFreshnessOf(copy, latest)
  const isMissed = readStatus !== undefined && readStatus !== 'updatedSince'
  const change = isOther ? undefined : findFieldChangeInCurrentStep(focus, name, 'copies')
  const old = key === undefined ? undefined : (change?.before as Record<string, ReplicaValue> | undefined)?.[key]
  const hint = layOutHandoffHint(state?.hints ?? [], layout)
  const fitted = (value: string) =>
    truncateTextToWidth(
      value,
      MAX_VALUE_WIDTH_IN_REPLICA_RADII * layout.radius,
      MIN_FONT_SIZE * Math.max(1, layout.zoom),
    )
  return {
    name,
    /** The name, truncated to fit. */
    label: truncateTextToWidth(name, NAME_WIDTH * layout.spacing, 16 * Math.max(1, layout.zoom)),
    title: [
      `${name}: ${isDown ? 'down, ' : ''}${isOther ? 'not in the replica set of this key' : formatReplicaValue(copy)}`,
      isMissed && 'not in the read quorum',
      note?.text,
      hint?.title,
    ]
      .filter(Boolean)
      .join(', '),
    at: layout.positions.get(name) as Point,
    radius: isOther ? layout.radius * 0.62 : layout.radius,
    value: fitted(formatReplicaValue(copy)),
    /** The text in the circle: the value, or one line per sibling. */
    lines: linesOf(listVersions(copy).map(({ value }) => fitted(value))),
    /** The writes that the node stores for hinted handoff. */
    hint,
    /**
     * The caption below the replica. It shows either the replica's votes, or its role and the updates that it has
     * applied.
     */
    note:
      note && !layout.dense && (!isDown || votes !== undefined)
        ? { ...note, text: truncateTextToWidth(note.text, Math.max(44, layout.spacing / layout.zoom), NOTE_FONT_SIZE) }
        : undefined,
    /** The value before the last step, if that step changed it. */
    before: change && listVersions(copy).length < 2 ? fitted(formatReplicaValue(old)) : undefined,
    /** Whether the last step changed the replica's data. */
    changed: change !== undefined,
    look: isDown ? 'down' : isOther ? 'other' : copy === undefined ? 'nil' : 'value',
    /** The status label, such as whether the replica has the newest value. */
    word: isDown
      ? 'down'
      : isOther
        ? hint
          ? 'fallback'
          : 'other keys'
        : readStatus
          ? REPLICA_NOT_READ_REASON_LABELS[readStatus]
          : note?.differs
            ? 'differs'
            : scheme === 'everyone'
              ? ''
              : formatReplicaFreshness(age),
    age: age?.kind,
    /** Why the displayed get did not return this replica's value. */
    readStatus,
    /** Whether the replica had the value that the get should have returned, but no response from it arrived in time. */
    missed: isMissed,
    statusPosition: layout.statusPosition,
    refuses: !isDown && (state?.refusing ?? 0) > 0,
    active: focus.nodes.includes(name),
    selected: name === selected,
  } as const
}

/** Returns one line for each sibling. A circle fits only two lines, so the second may be a count such as "+2". */
function linesOf([first = 'NIL', ...others]: readonly string[]): string[] {
  return [first, ...(others.length > 1 ? [`+${others.length}`] : others)]
}
