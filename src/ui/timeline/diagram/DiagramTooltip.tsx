import { notationOf } from '../../../narration/notationOf.ts'
import { narrateStepAsText } from '../../../narration/stepSentence.ts'
import { clamp } from '../../../scene/graphics/geometry.ts'
import { formatStepNumber } from '../../../scene/stepNumber.ts'
import type { DiagramHoverTarget } from '../../../scene/timeline/spaceTimeLayout.ts'
import type { LoadedRun } from '../../../store/session/openRun.ts'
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

interface Props {
  id: string
  opened: LoadedRun
  target: DiagramHoverTarget
  at: DiagramTooltipAnchor
  /** Width of the diagram. */
  width: number
}

/** Describes an event or a message of the space-time diagram. */
export function DiagramTooltip({ id, opened, target, at, width }: Props) {
  const content = describeTarget(opened, target)
  if (content === undefined) return null
  const after = at.right + GAP
  const left = after + WIDTH <= width + 28 ? after : Math.max(-8, at.left - GAP - WIDTH)
  // Keep the tooltip inside the timeline, so that it never covers the stage above.
  const top = clamp(at.y - 30, 4, 62)
  return (
    <div id={id} role="tooltip" className={styles.tip} style={{ left, top, width: WIDTH }}>
      <p className={styles.title}>
        {content.title}
        <span>{content.subtitle}</span>
      </p>
      <p>{content.text}</p>
    </div>
  )
}

function describeTarget({ recording, protocol }: LoadedRun, target: DiagramHoverTarget) {
  const numberOf = (step: number) => formatStepNumber(recording, step)
  const { write } = notationOf(protocol, recording)
  const record = 'message' in target ? recording.message(target.message) : undefined
  if (record !== undefined)
    return {
      title: <code>{write(protocol.label(record.message, recording.frame(record.sentStep)))}</code>,
      subtitle: write(`${record.from} → ${record.to}`),
      text: describeMessageTiming(record, (step) => recording.step(step)?.time_us, numberOf),
    }
  const step = 'event' in target ? recording.step(target.event) : undefined
  if (step === undefined) return undefined
  return {
    title: <b>Step {numberOf(step.index)}</b>,
    subtitle: formatSimulatedTime(step.time_us),
    text: narrateStepAsText(step, protocol, recording.frame(step.index)),
  }
}
