import { capitalize } from '../../../engine/text/plural.ts'
import { isRemoteRead } from '../../../narration/mapreduce/placement/taskPlacements.ts'
import { formatMapReduceTask } from '../../../protocols/mapreduce/text/taskNames.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { paintShape, TONES, type Tone } from '../../../scene/graphics/tones.ts'
import { FigureText } from '../../../ui/marks/FigureText.tsx'
import { ProgressBar } from '../../../ui/marks/ProgressBar.tsx'
import { GripDots } from '../placing/GripDots.tsx'
import type { AttemptInRow } from './workerRowsScene.ts'

const GRIP_WIDTH = 11
/** A lower box has its name and its status on one line. */
const MIN_HEIGHT_FOR_TWO_LINES = 42

/** Returns versions of a task's name, longest first. */
export function listNamesOfTask(id: string): string[] {
  const name = capitalize(formatMapReduceTask(id))
  return [name, name.replace(' task', ''), id.replace(/\..*/, '')]
}

function listStatusTexts(attempt: AttemptInRow): string[] {
  const { status, purpose, kind } = attempt
  if (status === 'output lost') return [status, 'lost']
  if (status !== 'running' && status !== 'done') return [status]
  const verb = purpose === 'retry' ? (status === 'done' ? 'ran again' : 'runs again') : status
  const texts = purpose === 'backup' ? [`backup ${status}`, 'backup'] : [verb, purpose === 'retry' ? 'again' : status]
  const read = isRemoteRead(attempt) ? 'remote' : 'local'
  return kind === 'map' ? [`${texts[0]}, ${read} read`, `${texts[0]}, ${read}`, ...texts] : texts
}

/** Draws one attempt at a task with its true status and its progress. A map task with a grip can be dragged. */
export function AttemptBox({ attempt, grip }: { attempt: AttemptInRow; grip: string | undefined }) {
  const { id, box, status, purpose, bar } = attempt
  const isLost = status === 'lost' || status === 'output lost' || status === 'failed'
  const tone: Tone = isLost ? 'failed' : purpose === 'first' || status === 'stopped' ? 'plain' : 'joining'
  const isRoomy = box.height > 60
  const padding = isRoomy && box.width > 120 ? 12 : 5
  const [x, width] = [box.x + padding, Math.max(0, box.width - 2 * padding)]
  const barHeight = isRoomy ? 8 : 4
  const barBox = { x, width, y: box.y + box.height - barHeight - (isRoomy ? 11 : 3), height: barHeight }
  const hasTwoLines = box.height >= MIN_HEIGHT_FOR_TWO_LINES
  const middle = (box.y + barBox.y + (isRoomy ? 3 : 1)) / 2
  const offset = hasTwoLines ? (isRoomy ? 10 : 7.5) : 0
  const indent = grip === undefined ? 0 : GRIP_WIDTH
  const names = listNamesOfTask(id).slice(hasTwoLines ? 0 : 1)
  const nameWidth = hasTwoLines ? 0 : indent + estimateTextWidth(names[0] ?? '', 13) + 6
  return (
    <g data-attempt={id} data-status={status}>
      <rect
        {...box}
        rx={isRoomy ? 12 : 7}
        {...paintShape(tone === 'plain' ? 'faint' : tone, 1.5)}
        fill="var(--paper)"
        strokeDasharray={tone !== 'plain' || status === 'assigned' ? '5 3' : undefined}
      />
      <FigureText
        x={hasTwoLines ? x : x + width}
        y={middle + offset}
        width={width - nameWidth}
        anchor={hasTwoLines ? 'start' : 'end'}
        size={13}
        tone={tone === 'plain' ? 'muted' : tone}
        text={listStatusTexts(attempt)}
      />
      <ProgressBar box={barBox} progress={bar} color={TONES[tone].line} />
      {/* Only the name selects the task, so that a click on the rest of the box selects the worker. */}
      <g data-node={grip} data-grip={grip}>
        {grip && (
          <>
            <rect
              {...box}
              width={Math.min(box.width / 2, padding + indent + estimateTextWidth(names[0] ?? '', 15))}
              height={hasTwoLines ? middle - box.y : box.height}
              fill="transparent"
            />
            <GripDots x={x + 3} y={middle - offset} />
          </>
        )}
        <FigureText
          x={x + indent}
          y={middle - offset}
          width={width - indent}
          size={isRoomy ? 15 : 13}
          weight={650}
          tone="strong"
          text={names}
        />
      </g>
    </g>
  )
}
