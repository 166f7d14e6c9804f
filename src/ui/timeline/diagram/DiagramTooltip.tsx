import { narrateStepAsText } from '../../../engine/record/narrate.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import type { SpaceTimeTarget } from '../../../scene/timeline/spaceTimeLayout.ts'
import type { OpenRun } from '../../../store/session/openRun.ts'
import { describeMessageTiming, formatSimulatedTime } from '../timelineText.ts'
import styles from './DiagramTooltip.module.css'

const WIDTH = 300
const GAP = 14

/**
 * The extent of the shape that a tooltip describes, in pixels. The tooltip is placed next to it to avoid covering it.
 */
export interface DiagramTooltipAnchor {
  readonly left: number
  readonly right: number
  readonly y: number
}

/** Describes an event or a message of the space-time diagram. */
export function DiagramTooltip({
  id,
  opened,
  target,
  at,
  width,
}: {
  id: string
  opened: OpenRun
  target: SpaceTimeTarget
  at: DiagramTooltipAnchor
  /** Width of the diagram. */
  width: number
}) {
  const { recording, protocol } = opened
  const after = at.right + GAP
  const left = after + WIDTH <= width + 28 ? after : Math.max(-8, at.left - GAP - WIDTH)
  if ('message' in target) {
    const record = recording.message(target.message)
    if (record === undefined) return null
    return (
      <div id={id} role="tooltip" className={styles.tip} style={{ left, top: getTooltipTop(at), width: WIDTH }}>
        <p className={styles.title}>
          <code>{protocol.label(record.message)}</code>
          <span>
            {record.from} → {record.to}
          </span>
        </p>
        <p>
          {describeMessageTiming(
            record,
            (step) => recording.step(step)?.time_us,
            (step) => formatStepNumber(recording, step),
          )}
        </p>
      </div>
    )
  }
  const step = recording.step(target.event)
  if (step === undefined) return null
  return (
    <div id={id} role="tooltip" className={styles.tip} style={{ left, top: getTooltipTop(at), width: WIDTH }}>
      <p className={styles.title}>
        <b>Step {formatStepNumber(recording, step.index)}</b>
        <span>{formatSimulatedTime(step.time_us)}</span>
      </p>
      <p>{narrateStepAsText(step, protocol)}</p>
    </div>
  )
}

/** Keeps the tooltip inside the timeline, so that it never covers the stage above. */
function getTooltipTop(at: DiagramTooltipAnchor): number {
  return Math.max(4, Math.min(at.y - 30, 62))
}
