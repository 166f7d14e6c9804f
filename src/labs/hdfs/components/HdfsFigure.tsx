import { memo } from 'react'
import type { Address } from '../../../engine/kernel/role.ts'
import { findByName } from '../../../engine/text/collections.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { firstTextThatFits } from '../../../scene/graphics/firstTextThatFits.ts'
import { padRect } from '../../../scene/graphics/geometry.ts'
import { CenteredText } from '../../mapreduce/components/shapes.tsx'
import type { HdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { formatRackName } from '../model/placementReasons.ts'
import { DatanodeCard } from './DatanodeCard.tsx'
import styles from './figure.module.css'
import { HdfsClientCard } from './HdfsClientCard.tsx'
import { HdfsCorridor, HdfsSlowLinks } from './HdfsCorridor.tsx'
import { NamenodeBox } from './NamenodeBox.tsx'
import { RackParts } from './RackParts.tsx'

/**
 * Draws the static part of HDFS: the client with its files, the namenode with its metadata, the racks below, and the
 * paths between them. Messages are drawn separately.
 */
export const HdfsFigure = memo(function HdfsFigure({
  drawing,
  selected,
}: {
  drawing: HdfsFigureAtStep
  selected: Address | undefined
}) {
  const { layout, datanodes } = drawing
  const chosen =
    selected === MAPREDUCE_CLIENT
      ? layout.client
      : selected === NAMENODE
        ? layout.namenode
        : findByName(layout.cards, selected)
  return (
    <g className={styles.figure} transform={`scale(${layout.zoom})`} data-key-object>
      {drawing.toggles.racks &&
        layout.racks.map(({ name, label, ...box }) => (
          <g key={name} data-rack={name}>
            <rect className={styles.rack} {...box} rx={Math.min(14, box.width / 12)} />
            <CenteredText box={label} className={styles.rackName} fontSize={14}>
              {firstTextThatFits([formatRackName(name).replace('r', 'R'), name], label.width, 14)}
            </CenteredText>
          </g>
        ))}
      <HdfsSlowLinks drawing={drawing} />
      <RackParts drawing={drawing} />
      {layout.hasClient && <HdfsClientCard drawing={drawing} />}
      {layout.hasNamenode && <NamenodeBox drawing={drawing} />}
      {datanodes.map((mark) => (
        <DatanodeCard key={mark.name} mark={mark} drawing={drawing} />
      ))}
      <HdfsCorridor drawing={drawing} />
      {chosen && <rect className={styles.halo} {...padRect(chosen, 4)} rx={14} />}
    </g>
  )
})
