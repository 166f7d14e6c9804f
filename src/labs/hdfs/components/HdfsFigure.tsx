import { memo } from 'react'

import { capitalize } from '../../../engine/text/plural.ts'

import { BoxText } from '../../../ui/marks/LabeledBox.tsx'
import { ReplicaPlacementBoard } from '../diagrams/ReplicaPlacementBoard.tsx'
import { formatRackName } from '../model/placementReasons.ts'
import type { HdfsRacksScene } from '../scene.ts'
import { DatanodeCard } from './DatanodeCard.tsx'
import { HdfsClientCard } from './HdfsClientCard.tsx'
import { HdfsCorridor, HdfsSlowLinks } from './HdfsCorridor.tsx'
import { NamenodeBox } from './NamenodeBox.tsx'
import { RackParts } from './RackParts.tsx'

/**
 * Draws the static part of HDFS: the client with its files, the namenode with its metadata, the racks below, and the
 * paths between them. Messages are drawn separately.
 */
export const HdfsFigure = memo(function HdfsFigure({ scene }: { scene: HdfsRacksScene }) {
  const { layout, datanodes, placement } = scene
  return (
    <>
      <g data-key-object>
        {scene.toggles.racks &&
          layout.racks.map(({ name, label, ...box }) => (
            <g key={name} data-rack={name}>
              <rect fill="var(--page)" {...box} rx={Math.min(14, box.width / 12)} />
              <BoxText box={label} text={[capitalize(formatRackName(name)), name]} weight={600} />
            </g>
          ))}
        <HdfsSlowLinks drawing={scene} />
        <RackParts drawing={scene} />
        {layout.hasClient && <HdfsClientCard drawing={scene} />}
        {layout.hasNamenode && <NamenodeBox drawing={scene} />}
        {datanodes.map((mark) => (
          <DatanodeCard key={mark.name} mark={mark} drawing={scene} />
        ))}
        <HdfsCorridor drawing={scene} />
      </g>
      {placement && <ReplicaPlacementBoard {...placement} drawing={scene} />}
    </>
  )
})
