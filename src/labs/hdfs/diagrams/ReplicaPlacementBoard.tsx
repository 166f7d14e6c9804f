import { formatBinarySize } from '../../../engine/text/binarySize.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import styles from '../components/figure.module.css'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { NOTE_LINE_HEIGHT } from '../layout/hdfsLayout.ts'
import { summarizeFirstBlockPlacement } from '../model/tradeOffs.ts'

export const PLACEMENT_BOARD_HEIGHT = 76

/** Numbers the replicas of the first block, and shows the consequences of their placement below the racks. */
export function ReplicaPlacementBoard({ opened, drawing }: { opened: MapReduceRun; drawing: HdfsFigureAtStep }) {
  const { layout, viewModel } = drawing
  const { pipeline, racks, crossings } = summarizeFirstBlockPlacement(viewModel, opened.recording)
  if (racks.length === 0) return null
  const isNarrow = layout.racks.some(({ width }) => width < 300)
  const fontSize = isNarrow ? 13 : 16
  const cost = `${crossings === 0 ? 'no data' : formatBinarySize(crossings * viewModel.blockBytes)} over the slow link`
  const top = layout.size.height - 6
  const costBox = { ...layout.client, y: top + 45, height: 26 }
  return (
    <g
      className={styles.figure}
      transform={`scale(${layout.zoom})`}
      fontSize={fontSize}
      textAnchor="middle"
      data-diagram="placement"
    >
      {pipeline.map((name, i) => {
        const note = findByName(layout.cards, name)?.note
        return (
          note &&
          note.height > 0 && (
            <CenteredText
              key={name}
              box={{ ...note, height: NOTE_LINE_HEIGHT }}
              className={styles.blockId}
              fontSize={13}
            >
              {note.width > 64 ? `Replica ${i + 1}` : i + 1}
            </CenteredText>
          )
        )
      })}
      {layout.racks.map(({ name, x, width }) => {
        const survivors = racks.filter((rack) => rack !== name).length
        const outcome = survivors === 0 ? 'no replica is left' : `${formatCount(survivors, 'replica')} left`
        const box = { x, y: top, width, height: 40 }
        return (
          <g key={name}>
            <rect className={survivors === 0 ? styles.overLimit : styles.rack} {...box} rx={8} />
            <CenteredText box={{ ...box, y: box.y + 1, height: 20 }} className={styles.subtitle} fontSize={13}>
              If rack {name} loses power
            </CenteredText>
            <CenteredText
              box={{ ...box, y: box.y + 18, height: 20 }}
              className={survivors === 0 ? styles.failure : styles.strong}
            >
              {outcome}
            </CenteredText>
          </g>
        )
      })}
      <rect className={crossings > 1 ? styles.overLimit : styles.rack} {...costBox} rx={8} />
      <CenteredText box={costBox} className={crossings > 1 ? styles.failure : styles.strong}>
        Write cost: {cost}
        {crossings > 1 && !isNarrow && ', because the block crosses it more than once'}
      </CenteredText>
    </g>
  )
}
