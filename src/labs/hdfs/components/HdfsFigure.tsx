import { memo } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { estimateTextWidth } from '../../../scene/graphics/fitText.ts'
import { padRect, rectCenter } from '../../../scene/graphics/geometry.ts'
import { layOutClientCard } from '../layout/clientCard.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { formatRackName } from '../model/placementReasons.ts'
import { DatanodeCard } from './DatanodeCard.tsx'
import styles from './figure.module.css'
import { NamenodeBox } from './NamenodeBox.tsx'
import { nodeCardAttributes } from './nodeCardAttributes.ts'

/**
 * Draws the static part of HDFS: the namenode with its metadata, the client beside it, and the racks below. Messages
 * are drawn separately.
 */
export const HdfsFigure = memo(function HdfsFigure({
  drawing,
  selected,
}: {
  drawing: HdfsFigureAtStep
  selected: Address | undefined
}) {
  const { layout, datanodes } = drawing
  const { fontSizes, zoom } = layout
  // The racks name the datanodes' role once. With the daemons, a card is a whole machine and names its own parts.
  const labelOfRack = (name: string, width: number) => {
    const label = `Datanodes in ${formatRackName(name)}`
    return drawing.toggles.daemons || estimateTextWidth(label, fontSizes.text) > width ? formatRackName(name) : label
  }
  // The selected node gets an extra outline, as in every lab.
  const haloGap = 4 * zoom
  const chosen =
    selected === MAPREDUCE_CLIENT
      ? layout.client
      : selected === NAMENODE
        ? layout.namenode
        : layout.cards.find(({ name }) => name === selected)
  return (
    <g data-key-object>
      <HdfsClientCard drawing={drawing} />
      <NamenodeBox drawing={drawing} />
      {layout.racks.map(({ name, ...box }) => (
        <g key={name} data-rack={name}>
          <rect className={styles.rack} {...box} rx={12 * zoom} />
          <text
            className={styles.rackName}
            x={rectCenter(box).x}
            y={box.y + box.height - 7 * zoom}
            fontSize={fontSizes.text}
          >
            {labelOfRack(name, box.width)}
          </text>
        </g>
      ))}
      {datanodes.map((mark) => (
        <DatanodeCard key={mark.name} mark={mark} drawing={drawing} />
      ))}
      {chosen && <rect className={styles.halo} {...padRect(chosen, haloGap)} rx={9 * zoom + haloGap} />}
    </g>
  )
})

/** Draws the client with the latest request and the data that a read returned. */
function HdfsClientCard({ drawing: { layout, viewModel } }: { drawing: HdfsFigureAtStep }) {
  const { client, zoom } = layout
  return (
    <g {...nodeCardAttributes(viewModel, MAPREDUCE_CLIENT)} data-read={viewModel.lastRequest?.text}>
      <rect className={styles.frame} {...client} rx={Math.min(12 * zoom, client.height / 3)} />
      {layOutClientCard(layout, viewModel.lastRequest).map(({ text, look, ...attributes }, i) => (
        <text key={i} className={styles[look]} {...attributes}>
          {text}
        </text>
      ))}
    </g>
  )
}
