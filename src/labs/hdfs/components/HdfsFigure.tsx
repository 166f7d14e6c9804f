import { memo } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { type PixelRect, padRect } from '../../../scene/graphics/geometry.ts'
import { layOutClientCard } from '../layout/clientCard.ts'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { formatRackName } from '../model/placementReasons.ts'
import { DatanodeCard } from './DatanodeCard.tsx'
import styles from './figure.module.css'
import { NamenodeBox } from './NamenodeBox.tsx'

/**
 * Draws the static part of HDFS: the namenode with its metadata, the client beside it, and the racks below. Messages
 * are drawn separately.
 */
export const HdfsFigure = memo(function HdfsFigure({
  drawing,
  selected,
  down,
}: {
  drawing: HdfsFigureAtStep
  selected: Address | undefined
  /** The addresses of the nodes that are down. Only the client and the namenode can be listed here. */
  down: readonly Address[]
}) {
  const { layout, datanodes } = drawing
  const { fontSizes, zoom } = layout
  const boxes = new Map<Address, PixelRect>([
    [MAPREDUCE_CLIENT, layout.client],
    [NAMENODE, layout.namenode],
    ...layout.cards.map((card): [Address, PixelRect] => [card.name, card]),
  ])
  const hasRoles = datanodes.every(({ hasRole, daemons }) => hasRole || daemons !== undefined)
  // The selected node gets an extra outline, as in every lab.
  const haloGap = 4 * zoom
  const chosen = selected === undefined ? undefined : boxes.get(selected)
  return (
    <g data-key-object>
      <HdfsClientCard drawing={drawing} isUp={!down.includes(MAPREDUCE_CLIENT)} />
      <NamenodeBox drawing={drawing} isUp={!down.includes(NAMENODE)} />
      {layout.racks.map(({ name, x, y, width, height }) => (
        <g key={name} data-rack={name}>
          <rect className={styles.rack} x={x} y={y} width={width} height={height} rx={12 * zoom} />
          <text className={styles.rackName} x={x + width / 2} y={y + height - 7 * zoom} fontSize={fontSizes.text}>
            {hasRoles ? formatRackName(name) : `${name} datanodes`}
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
function HdfsClientCard({ drawing, isUp }: { drawing: HdfsFigureAtStep; isUp: boolean }) {
  const { layout, viewModel } = drawing
  const { client, zoom } = layout
  const looks = [styles.card, !isUp && styles.down, viewModel.active.has(MAPREDUCE_CLIENT) && styles.active]
  return (
    <g
      className={looks.filter(Boolean).join(' ')}
      data-node={MAPREDUCE_CLIENT}
      data-standing={isUp ? 'up' : 'down'}
      data-read={viewModel.lastRequest?.text}
    >
      <rect className={styles.frame} {...client} rx={Math.min(12 * zoom, client.height / 3)} />
      {layOutClientCard(layout, viewModel.lastRequest).map(({ text, look, x, y, size }, i) => (
        <text key={i} className={styles[look]} x={x} y={y} fontSize={size}>
          {text}
        </text>
      ))}
    </g>
  )
}
