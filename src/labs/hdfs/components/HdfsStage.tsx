import { useMemo } from 'react'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useStage } from '../../../ui/stage/useStage.ts'
import { JobActionBar } from '../../mapreduce/controls/JobActionBar.tsx'
import { useMapReduceToggles } from '../../mapreduce/controls/useMapReduceToggles.ts'
import { findDiagramArea } from '../../mapreduce/diagrams/ScaledDiagram.tsx'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import { HdfsActionBar } from '../controls/HdfsActionBar.tsx'
import { hdfsMenuItems } from '../controls/menuItems.ts'
import { HdfsDiagram } from '../diagrams/HdfsDiagram.tsx'
import { layOutHdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { layOutHdfs } from '../layout/hdfsLayout.ts'
import { buildHdfsViewModel } from '../model/hdfsViewModel.ts'
import { assignFixedBlockPositions } from '../model/reservedSlots.ts'
import { HdfsFigure } from './HdfsFigure.tsx'
import { HdfsTable } from './HdfsTable.tsx'

/** The HDFS stage. It shows the namenode's metadata above the racks and their datanodes. */
export function HdfsStage({ opened }: { opened: MapReduceRun }) {
  const { frame, scenario, recording, isRecording } = opened
  const { config } = scenario
  const stage = useStage(useMapReduceToggles().toggles)
  const { size, zoom, presenting, chosen, toggles } = stage
  const hasJob = config.input !== undefined
  const Actions = hasJob ? JobActionBar : HdfsActionBar
  const viewModel = useMemo(() => buildHdfsViewModel(frame, config), [frame, config])
  const blocks = useMemo(() => {
    const replicas = viewModel.racks.flatMap((rack) => rack.datanodes).flatMap((datanode) => datanode.blocks)
    return [...new Set(replicas.map(({ id }) => id))]
  }, [viewModel])
  // In presenter mode, every block of the run gets a fixed position in advance, so that blocks do not move between
  // steps. In normal mode, only the current blocks are laid out.
  const slots = useMemo(
    () => (presenting && !isRecording ? assignFixedBlockPositions(recording, config) : undefined),
    [presenting, isRecording, recording, config],
  )
  const frameLayout = useMemo(() => {
    if (size === undefined) return undefined
    const block = blocks.find((id) => id === chosen) ?? viewModel.block
    const layout = layOutHdfs(size, zoom, viewModel.racks, presenting)
    return layOutHdfsFigureAtStep(frame, viewModel, layout, toggles, block, slots)
  }, [frame, viewModel, blocks, chosen, size, zoom, presenting, toggles, slots])
  const datanodes = viewModel.racks.flatMap((rack) => rack.datanodes.map(({ name }) => name))
  const area = findDiagramArea(size, presenting)
  const kind = (['readPath', 'disks', 'cluster'] as const).find((name) => toggles[name])
  const diagram = area && kind && <HdfsDiagram kind={kind} frame={frame} hdfs={viewModel} area={area} />
  return (
    <StageFigure
      stage={{ ...stage, selected: chosen }}
      label={`HDFS with ${datanodes.length} datanodes and ${blocks.length} blocks`}
      ids={[MAPREDUCE_CLIENT, NAMENODE, ...datanodes, ...blocks]}
      menuTitle={String}
      menuOf={(id) => hdfsMenuItems(String(id), frame, viewModel)}
      staticShapes={
        diagram ??
        (frameLayout && (
          <HdfsFigure
            drawing={frameLayout}
            selected={chosen}
            down={[MAPREDUCE_CLIENT, NAMENODE].filter((address) => frame.status(address) !== 'up')}
          />
        ))
      }
      messages={diagram ? undefined : frameLayout?.messages}
      tableView={<HdfsTable model={viewModel} />}
      showActionsOnPhone={!hasJob}
      actions={<Actions world={frame} selected={chosen} />}
    />
  )
}
