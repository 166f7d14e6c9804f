import { memo } from 'react'
import { RESOURCE_UNITS } from '../../../protocols/mesos/resources.ts'
import { estimateTextWidth, truncateTextToWidth } from '../../../scene/graphics/fitText.ts'
import { type PixelRect, type Point, rectCenter } from '../../../scene/graphics/geometry.ts'
import type { AgentShape, ResourceBarSegment, ResourceBarShape } from '../layout/agentShapes.ts'
import type { AgentLayout, MesosStageLayout } from '../layout/stageLayout.ts'
import { CompactExecutorBoxes, ExecutorBoxes } from './Executors.tsx'
import styles from './MesosFigure.module.css'
import { MesosSelectionRing } from './MesosNodeFrame.tsx'

/** The layout settings that affect how an agent is drawn. */
type AgentBarsOptions = Pick<MesosStageLayout, 'large' | 'zoom'>

/** Draws an agent as one bar per resource. Tasks fill each bar from the bottom, followed by the offered resources. */
export const AgentResourceBars = memo(function AgentResourceBars({
  mark,
  layout,
}: {
  mark: AgentShape
  layout: AgentBarsOptions
}) {
  const { name, place, bars, status, active, selected } = mark
  const { zoom, large } = layout
  const floor = place.frame.y + place.frame.height
  const nameSize = Math.max(13, (large ? 15 : 13) * zoom)
  const shortName = truncateTextToWidth(name, place.maxTextWidth, nameSize)
  return (
    <g
      className={`${styles.agent} ${large ? '' : styles.small} ${styles[status]} ${active ? styles.active : ''} ${selected ? styles.selected : ''}`}
      data-node={name}
      data-standing={status}
    >
      <title>{name}</title>
      <rect className={styles.target} {...getClickTarget(place)} />
      {selected && <MesosSelectionRing box={place.frame} zoom={large ? zoom : zoom / 2} />}
      {bars.map((bar) => (
        <Bar key={bar.kind} bar={bar} zoom={zoom} large={large} />
      ))}
      {large &&
        bars.map(({ kind, box }) => (
          <text key={kind} className={styles.unit} x={box.x + box.width / 2} y={floor + 16 * zoom} fontSize={13 * zoom}>
            {RESOURCE_UNITS[kind]}
          </text>
        ))}
      {place.textArea && <AgentText mark={mark} area={{ ...place.textArea, width: place.maxTextWidth }} zoom={zoom} />}
      {place.nameAt && (
        <text className={styles.agentName} x={place.nameAt.x} y={place.nameAt.y} fontSize={nameSize}>
          {shortName}
        </text>
      )}
      {place.tagsAt && (
        <CompactExecutorBoxes executors={mark.executors} center={place.tagsAt} width={place.maxTextWidth} zoom={zoom} />
      )}
      {mark.file !== undefined && place.nameAt && large && (
        <FileIcon at={getFileIconPosition(shortName, place.nameAt, zoom)} zoom={0.75 * zoom} />
      )}
    </g>
  )
})

/** Returns the position of the input file's icon: to the right of the agent's name, which is below the bars. */
function getFileIconPosition(name: string, { x, y }: Point, zoom: number): Point {
  return { x: x + (estimateTextWidth(name, 15) / 2 + 6) * zoom, y: y - 13 * zoom }
}

/** Returns the clickable area: the bars, the gaps between them and the text. */
function getClickTarget({ frame, port, textArea, maxTextWidth }: AgentLayout): PixelRect {
  const bottom = frame.y + frame.height
  const right = textArea === undefined ? frame.x + frame.width : textArea.x + maxTextWidth
  return { x: frame.x - 4, y: port.y, width: right - frame.x + 8, height: bottom - port.y + 22 }
}

function Bar({ bar: { box, segments, free, kind }, zoom, large }: AgentBarsOptions & { bar: ResourceBarShape }) {
  const rx = (large ? 4 : 2) * zoom
  return (
    <g data-bar={kind}>
      <rect className={styles.container} {...box} rx={rx} />
      {segments.map((segment) => (
        <ResourceBarSegmentView key={segment.id} segment={segment} zoom={zoom} large={large} />
      ))}
      {free && (
        <text className={styles.free} x={box.x + box.width / 2} y={free.y} dy="0.34em" fontSize={15 * zoom}>
          {free.text}
        </text>
      )}
      <rect className={styles.border} {...box} rx={rx} />
    </g>
  )
}

/** Draws one segment of a bar: a task or the offered resources. */
export function ResourceBarSegmentView({ segment, zoom, large }: AgentBarsOptions & { segment: ResourceBarSegment }) {
  const { box, kind, label, fill, staging, fresh } = segment
  const text = 15 * zoom
  const middle = rectCenter(box)
  if (kind === 'offered') {
    const inset = large ? 3 * zoom : 1
    return (
      <g data-segment="offered">
        <rect className={styles.offeredFill} {...box} />
        <rect
          className={styles.offered}
          x={box.x + inset}
          y={box.y + inset}
          width={Math.max(1, box.width - 2 * inset)}
          height={Math.max(1, box.height - 2 * inset)}
          rx={3 * zoom}
        />
        {label !== '' && (
          <text className={styles.offeredText} {...middle} dy="0.34em" fontSize={text}>
            {label}
          </text>
        )}
      </g>
    )
  }
  const width = (estimateTextWidth(label, 13) + 10) * zoom
  return (
    <g data-segment={segment.id} data-staging={staging} data-fresh={fresh}>
      <rect className={staging ? styles.staging : styles.task} {...box} fill={fill} />
      {fresh && (
        <rect
          className={styles.fresh}
          x={box.x + 2}
          y={box.y + 1}
          width={box.width - 4}
          height={Math.max(1, box.height - 3)}
          rx={2}
        />
      )}
      {label !== '' && (
        <>
          <rect
            className={styles.tag}
            data-tag=""
            x={middle.x - width / 2}
            y={middle.y - 8 * zoom}
            width={width}
            height={16 * zoom}
            rx={4 * zoom}
          />
          <text className={styles.tagText} {...middle} dy="0.35em" fontSize={Math.max(12.5, 13 * zoom)}>
            {label}
          </text>
        </>
      )}
    </g>
  )
}

/** Draws the text beside an agent's bars: its name, then its capacity, then its executors. */
function AgentText({ mark, area, zoom }: { mark: AgentShape; area: PixelRect; zoom: number }) {
  const { x, width } = area
  const step = 19 * zoom
  const first = area.y + 22 * zoom
  const used = (22 + 19 * mark.lines.length) * zoom
  return (
    <g>
      <text className={styles.title} x={x} y={first - 6 * zoom} fontSize={19 * zoom}>
        {truncateTextToWidth(mark.name, mark.file === undefined ? width : 31 * zoom, 19 * zoom)}
      </text>
      {mark.lines.map((line, i) => (
        <text key={line} className={styles.text} x={x} y={first + (i + 1) * step - 6 * zoom} fontSize={14 * zoom}>
          {truncateTextToWidth(line, width, 14 * zoom)}
        </text>
      ))}
      <ExecutorBoxes
        executors={mark.executors}
        area={{ ...area, y: area.y + used, height: area.height - used }}
        zoom={zoom}
      />
      {mark.file !== undefined && (
        <g>
          <FileIcon at={{ x: x + 32 * zoom, y: first - 24 * zoom }} zoom={zoom} />
          <text className={styles.fileText} x={x + 52 * zoom} y={first - 7 * zoom} fontSize={13 * zoom}>
            {mark.file}
          </text>
        </g>
      )}
    </g>
  )
}

/** Draws a file icon, which marks an agent that stores the input of a task. */
function FileIcon({ at: { x, y }, zoom }: { at: Point; zoom: number }) {
  const [width, height, corner] = [16 * zoom, 20 * zoom, 6 * zoom]
  return (
    <path
      className={styles.file}
      d={`M${x} ${y}h${width - corner}l${corner} ${corner}v${height - corner}h${-width}zM${x + width - corner} ${y}v${corner}h${corner}`}
    />
  )
}
