import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { crossPath } from '../../../scene/graphics/geometry.ts'
import type { DatanodeShape } from '../layout/diskBlocks.ts'
import styles from './figure.module.css'

const SHOWN_HEARTBEATS = 5

interface DatanodeHeartbeatsProps {
  mark: DatanodeShape
  y: number
  zoom: number
  fontSize: number
}

/**
 * Draws the latest heartbeats that the namenode received from a datanode. If they have stopped, it shows for how long.
 */
export function DatanodeHeartbeats({ mark, y, zoom, fontSize }: DatanodeHeartbeatsProps) {
  const { missed, silent_s, isUp } = mark.viewModel
  const start = mark.x + 12 * zoom
  const end = mark.x + mark.width - 12 * zoom
  const pitch = (end - start) / SHOWN_HEARTBEATS
  const received = Math.max(0, SHOWN_HEARTBEATS - missed)
  const label = missed > 0 ? `silent for ${silent_s} s` : ''
  const width = estimateTextWidth(label, fontSize) + 8 * zoom
  const cross = 5 * zoom
  const right = missed > 0 ? end - 2 * cross - 6 * zoom : end
  const hasLabel = missed > 0 && width < end - start - 3 * cross
  const left = right - width
  const isSilent = missed > 0 || !isUp
  let path = `M${start} ${y}`
  for (let i = 0; i < received; i++) {
    const at = start + (i + 0.5) * pitch - 6 * zoom
    if (hasLabel && at + 14 * zoom > left) break
    path += `H${at}l${3 * zoom} ${-6 * zoom} ${4 * zoom} ${11 * zoom} ${3 * zoom} ${-8 * zoom} ${2 * zoom} ${3 * zoom}`
  }
  return (
    <g className={`${styles.beats} ${isSilent ? styles.silent : ''}`}>
      <path d={`${path}H${hasLabel ? left : right}`} />
      {hasLabel && (
        <text x={right} y={y} dy="0.35em" fontSize={fontSize}>
          {label}
        </text>
      )}
      {missed > 0 && <path d={crossPath({ x: end - cross, y }, cross)} />}
    </g>
  )
}
