import type { ReactNode } from 'react'
import { diskFailuresUrlCodec, simulateDiskFailures } from '../../../page-models/hdfs/diskFailures.ts'
import {
  HDFS_BLOCK_MB,
  hdfsFilePageUrlCodec,
  simulateHdfsFileWrite,
} from '../../../page-models/mapreduce/blocks/storedFile.ts'
import { scaleOutUrlCodec, simulateScaleOut } from '../../../page-models/mapreduce/scale-out/jobTimes.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'

/** Draws one horizontal bar for each value. A value of `max` fills the width. */
function drawBars(values: readonly number[], max: number, color: string, { width, height }: ElementSize): ReactNode {
  const pitch = (0.8 * height) / values.length
  return (
    <svg width={width} height={height} viewBox={`0 0 ${width} ${height}`} aria-hidden="true">
      {values.map((value, i) => (
        <rect
          key={i}
          x={0.1 * width}
          y={0.1 * height + (i + 0.15) * pitch}
          width={(0.8 * width * value) / max}
          height={0.7 * pitch}
          rx={2}
          fill={color}
        />
      ))}
    </svg>
  )
}

export function drawScaleOutThumbnail(urlState: string, size: ElementSize): ReactNode {
  const minutes = simulateScaleOut(scaleOutUrlCodec.read(urlState).tasks).map((time) => time.minutes)
  return drawBars(minutes, Math.max(...minutes), 'var(--msg)', size)
}

export function drawStoredFileThumbnail(urlState: string, size: ElementSize): ReactNode {
  const sizes = simulateHdfsFileWrite(hdfsFilePageUrlCodec.read(urlState)).blocks.map(({ size_mb }) => size_mb)
  return drawBars(sizes, HDFS_BLOCK_MB, 'var(--key)', size)
}

/** Draws the grid of blocks, and marks those that are lost. */
export function drawDiskFailuresThumbnail(urlState: string, size: ElementSize): ReactNode {
  const { liveReplicas } = simulateDiskFailures(diskFailuresUrlCodec.read(urlState))
  const squaresOf = (isLost: boolean) =>
    liveReplicas
      .map((live, i) => ((live === 0) === isLost ? `M${i % 40},${Math.floor(i / 40)}h.8v.8h-.8z` : ''))
      .join('')
  return (
    <svg {...size} viewBox="-2 -2 44 29" aria-hidden="true">
      <path d={squaresOf(false)} fill="var(--key)" opacity={0.3} />
      <path d={squaresOf(true)} fill="var(--fail)" />
    </svg>
  )
}
