import { useContext } from 'react'
import { estimateTextWidth } from '../../../../scene/graphics/fitText.ts'
import type { PixelRect } from '../../../../scene/graphics/geometry.ts'
import { ClickableWords, FollowedWordContext } from '../../follow-word/ClickableWords.tsx'
import type { JobLayout } from '../../layout/jobLayout.ts'
import { layOutPartitionPairs, layOutPartitionRows, partitionRowIndent } from '../../layout/partitionRows.ts'
import type { MapTaskViewModel } from '../../model/mapTasks.ts'
import { ReducerColorSquare } from '../shapes.tsx'
import ink from '../textStyles.module.css'
import styles from './boxes.module.css'

interface MapOutputBoxProps {
  map: MapTaskViewModel
  box: PixelRect
  layout: JobLayout
  active: ReadonlySet<string>
}

/** Draws the output that a map task writes to its worker's disk, with one row of pairs for each reducer. */
export function MapOutputBox(props: MapOutputBoxProps) {
  const {
    map,
    box,
    layout: { zoom, detailed },
  } = props
  const { partitions, index } = map
  return (
    <g
      className={`${styles.partitions} ${partitions === undefined ? styles.pale : ''}`}
      data-partitions={index}
      data-node={partitions === undefined ? undefined : map.worker}
    >
      <rect className={styles.frame} {...box} rx={Math.min(8 * zoom, box.height / 4)} />
      {detailed.maps ? <PartitionRows {...props} /> : <PartitionCounts {...props} />}
    </g>
  )
}

function PartitionRows({ map, layout, active }: MapOutputBoxProps) {
  const followed = useContext(FollowedWordContext)
  const { mono } = layout.fontSizes
  const side = mono * 0.9
  return layOutPartitionRows(map, layout).map((row) => {
    const { reducer, lines, x, y, width, height } = row
    return (
      <g key={reducer} data-partition={`${map.index} ${reducer}`}>
        {active.has(`partition ${map.index} ${reducer}`) && (
          <rect className={styles.activeRow} x={x + 3} y={y} width={width - 6} height={height} rx={4} />
        )}
        <ReducerColorSquare
          reducer={reducer}
          x={x + (partitionRowIndent(layout) - side) / 2}
          y={y + (height / lines - side) / 2}
          side={side}
        />
        <ClickableWords words={layOutPartitionPairs(row, layout, followed)} size={mono} />
      </g>
    )
  })
}

/**
 * The compact form of a map task's output, for a small box: one colored square per reducer, with the number of pairs if
 * it fits.
 */
function PartitionCounts({ map: { partitions = [] }, box, layout }: MapOutputBoxProps) {
  const { zoom, fontSizes } = layout
  const cell = (box.width - 12 * zoom) / partitions.length
  const beside = cell >= 40 * zoom
  const under = !beside && box.height >= 36 * zoom
  const side = Math.min(12 * zoom, box.height * 0.45, cell - 4)
  const middle = box.y + box.height / 2
  return partitions.map(({ records }, reducer) => {
    const x = box.x + 6 * zoom + reducer * cell
    const text = records > 9999 ? `${Math.round(records / 1000)}k` : String(records)
    const fits = estimateTextWidth(text, fontSizes.text) <= (beside ? cell - side - 6 : cell)
    return (
      <g key={reducer}>
        <ReducerColorSquare
          reducer={reducer}
          x={beside ? x : x + (cell - side) / 2}
          y={under ? middle - side - 1 : middle - side / 2}
          side={side}
          empty={records === 0}
        />
        {(beside || under) && fits && (
          <text
            className={ink.plain}
            x={beside ? x + side + 5 * zoom : x + cell / 2}
            y={under ? middle + fontSizes.text * 0.95 : middle}
            dy={under ? 0 : '0.35em'}
            textAnchor={beside ? 'start' : 'middle'}
            fontSize={13 * Math.max(1, zoom)}
          >
            {text}
          </text>
        )}
      </g>
    )
  })
}
