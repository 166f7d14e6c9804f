import { formatBinarySize } from '../../../engine/text/binarySize.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { paintShape, paintText } from '../../../scene/graphics/tones.ts'
import { BoxText, LabeledBox } from '../../../ui/marks/LabeledBox.tsx'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { NOTE_LINE_HEIGHT } from '../layout/hdfsLayout.ts'
import type { summarizeFirstBlockPlacement } from '../model/tradeOffs.ts'

type ReplicaPlacementBoardProps = ReturnType<typeof summarizeFirstBlockPlacement> & { drawing: HdfsFigureAtStep }

/** Numbers the replicas of the first block, and shows the consequences of their placement below the racks. */
export function ReplicaPlacementBoard({ pipeline, racks, crossings, drawing }: ReplicaPlacementBoardProps) {
  const { layout, viewModel } = drawing
  if (racks.length === 0) return null
  const isNarrow = layout.racks.some(({ width }) => width < 300)
  const fontSize = isNarrow ? 13 : 16
  const cost = `${crossings === 0 ? 'no data' : formatBinarySize(crossings * viewModel.blockBytes)} over the slow link`
  const top = layout.size.height - 6
  const costBox = { ...layout.client, y: top + 45, height: 26 }
  const reason = crossings > 1 && !isNarrow ? ', because the block crosses it more than once' : ''
  const styleVerdict = (isBad: boolean) => ({
    ...paintText(isBad ? 'failed' : 'strong'),
    size: fontSize,
    width: Infinity,
  })
  const paintVerdict = (isBad: boolean) => (isBad ? paintShape('failed') : paintShape('background', 0))
  return (
    <g data-diagram="placement">
      {pipeline.map((name, i) => {
        const note = findByName(layout.cards, name)?.note
        return (
          note &&
          note.height > 0 && (
            <BoxText
              key={name}
              box={{ ...note, height: NOTE_LINE_HEIGHT }}
              size={13}
              {...paintText('key')}
              text={[`Replica ${i + 1}`, `${i + 1}`]}
            />
          )
        )
      })}
      {layout.racks.map(({ name, x, width }) => {
        const survivors = racks.filter((rack) => rack !== name).length
        const outcome = survivors === 0 ? 'no replica is left' : `${formatCount(survivors, 'replica')} left`
        const box = { x, y: top, width, height: 40 }
        return (
          <g key={name}>
            <rect {...paintVerdict(survivors === 0)} {...box} rx={8} />
            <BoxText box={{ ...box, height: 22 }} width={Infinity} size={13} text={`If rack ${name} loses power`} />
            <BoxText box={{ ...box, y: top + 18, height: 20 }} {...styleVerdict(survivors === 0)} text={outcome} />
          </g>
        )
      })}
      <LabeledBox
        box={costBox}
        radius={8}
        shape={paintVerdict(crossings > 1)}
        {...styleVerdict(crossings > 1)}
        text={`Write cost: ${cost}${reason}`}
      />
    </g>
  )
}
