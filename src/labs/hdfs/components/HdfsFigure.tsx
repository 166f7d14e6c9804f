import { memo } from 'react'

import { ReplicaPlacementBoard } from '../diagrams/ReplicaPlacementBoard.tsx'
import type { HdfsRacksScene } from '../scene.ts'
import { DatanodeCard } from './DatanodeCard.tsx'
import { DatanodeHeartbeats } from './DatanodeHeartbeats.tsx'
import { HdfsClientCard } from './HdfsClientCard.tsx'
import { HdfsCorridor, HdfsSlowLinks } from './HdfsCorridor.tsx'
import { HdfsRack } from './HdfsRack.tsx'
import { NamenodeBox } from './NamenodeBox.tsx'
import { RackParts } from './RackParts.tsx'
import { ReplicaCallouts } from './ReplicaCallouts.tsx'

/**
 * Draws the static part of HDFS: the client with its files, the namenode with its metadata, the racks below, and the
 * paths between them. Messages are drawn separately.
 */
export const HdfsFigure = memo(function HdfsFigure({ scene }: { scene: HdfsRacksScene }) {
  const { layout, datanodes, placement } = scene
  return (
    <>
      <g data-key-object>
        {scene.toggles.racks && layout.racks.map((rack) => <HdfsRack key={rack.name} rack={rack} drawing={scene} />)}
        <HdfsSlowLinks drawing={scene} />
        {scene.heartbeatLines.length > 0 && <DatanodeHeartbeats scene={scene} />}
        <RackParts drawing={scene} />
        {layout.hasClient && <HdfsClientCard drawing={scene} />}
        {layout.hasNamenode && <NamenodeBox drawing={scene} />}
        {datanodes.map((mark) => (
          <DatanodeCard key={mark.name} mark={mark} drawing={scene} />
        ))}
        <HdfsCorridor drawing={scene} />
        {scene.callouts.length > 0 && <ReplicaCallouts drawing={scene} />}
      </g>
      {placement && <ReplicaPlacementBoard {...placement} drawing={scene} />}
    </>
  )
})
