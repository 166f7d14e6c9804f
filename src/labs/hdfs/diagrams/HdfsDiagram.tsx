import type { Frame } from '../../../engine/record/frame.ts'
import { mapReduceClusterOf } from '../../../protocols/mapreduce/cluster.ts'
import type { MapReduceState } from '../../../protocols/mapreduce/state.ts'
import type { PixelRect } from '../../../scene/graphics/geometry.ts'
import type { HdfsViewModel } from '../model/hdfsViewModel.ts'
import { DiskUsageDiagram } from './DiskUsageDiagram.tsx'
import { HadoopClusterDiagram } from './HadoopClusterDiagram.tsx'
import { ReadPathDiagram } from './ReadPathDiagram.tsx'
import { traceLatestBlockRead } from './readPath.ts'
import { listWorkerMachines } from './workerMachines.ts'

interface HdfsDiagramProps {
  readonly kind: 'readPath' | 'disks' | 'cluster'
  readonly frame: Frame<MapReduceState>
  readonly hdfs: HdfsViewModel
  readonly area: PixelRect
}

/** Draws one aspect of HDFS as a simple diagram, instead of the detailed racks. */
export function HdfsDiagram({ kind, frame, hdfs, area }: HdfsDiagramProps) {
  if (kind === 'readPath') return <ReadPathDiagram path={traceLatestBlockRead(frame)} hdfs={hdfs} area={area} />
  if (kind === 'cluster')
    return <HadoopClusterDiagram machines={listWorkerMachines(frame, hdfs.blockBytes)} area={area} />
  const move = mapReduceClusterOf(frame).namenode.balancing?.moves.find(({ phase }) => phase === 'copying')
  return <DiskUsageDiagram hdfs={hdfs} move={move} area={area} />
}
