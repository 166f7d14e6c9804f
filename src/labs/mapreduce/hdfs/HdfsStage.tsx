import { useMemo, useRef } from 'react'
import type { World } from '../../../engine/kernel/world.ts'
import type { MapReduceConfig } from '../../../protocols/mapreduce/config.ts'
import { MAPREDUCE_CLIENT, type MapReduceState, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import type { OpenRun } from '../../../store/opened.ts'
import { useView } from '../../../store/view.ts'
import { StageFigure } from '../../../ui/Figure.tsx'
import { useFigureZoom } from '../../../ui/figureZoom.ts'
import { useLayerVisibility } from '../../../ui/useLayers.ts'
import { useElementSize } from '../../../ui/useSize.ts'
import { JobActionBar } from '../ActionBar.tsx'
import { useMapReduceLayers } from '../layers.ts'
import { layOutHdfsFrame } from './drawing/drawing.ts'
import { layOutHdfs } from './drawing/layout.ts'
import { HdfsFigure } from './figure/HdfsFigure.tsx'
import { HdfsActionBar } from './HdfsActions.tsx'
import { HdfsTable } from './HdfsTable.tsx'
import { hdfsMenuItems } from './menu.ts'
import { buildHdfsViewModel } from './picture/picture.ts'
import { reserveBlockSlots } from './picture/seating.ts'

/** The HDFS stage. It shows the namenode's metadata above the racks and their datanodes. */
export function HdfsStage({ opened }: { opened: OpenRun }) {
  const { frame, scenario, recording, isRecording } = opened
  const config = scenario.config as MapReduceConfig
  const presenting = useView((view) => view.presenting)
  const chosen = useView((view) => view.selected)
  const viewMenu = useMapReduceLayers().layers
  const layers = useLayerVisibility(viewMenu)
  const hasJob = config.input !== undefined
  const Actions = hasJob ? JobActionBar : HdfsActionBar
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const zoom = useFigureZoom()
  const viewModel = useMemo(() => buildHdfsViewModel(frame, config), [frame, config])
  const blocks = useMemo(
    () => [
      ...new Set(
        viewModel.racks.flatMap(({ datanodes }) =>
          datanodes.flatMap((datanode) => datanode.blocks.map(({ id }) => id)),
        ),
      ),
    ],
    [viewModel],
  )
  // Presenter mode reserves a slot for every block, so that nothing jumps between steps. Otherwise the current blocks
  // use all the space.
  const slots = useMemo(
    () => (presenting && !isRecording ? reserveBlockSlots(recording, config) : undefined),
    [presenting, isRecording, recording, config],
  )
  const frameLayout = useMemo(() => {
    if (size === undefined) return undefined
    const block = blocks.find((id) => id === chosen) ?? viewModel.block
    return layOutHdfsFrame(frame, viewModel, layOutHdfs(size, zoom, viewModel.racks, presenting), layers, block, slots)
  }, [frame, viewModel, blocks, chosen, size, zoom, presenting, layers, slots])
  const world = frame as World<MapReduceState>
  const datanodes = viewModel.racks.flatMap((rack) => rack.datanodes.map(({ name }) => name))
  return (
    <StageFigure
      box={box}
      size={size}
      label={`HDFS with ${datanodes.length} datanodes and ${blocks.length} blocks`}
      ids={[MAPREDUCE_CLIENT, NAMENODE, ...datanodes, ...blocks]}
      selected={chosen}
      menuTitle={String}
      menuOf={(id) => hdfsMenuItems(String(id), world, viewModel)}
      staticLayer={
        frameLayout && (
          <HdfsFigure
            drawing={frameLayout}
            selected={chosen}
            down={[MAPREDUCE_CLIENT, NAMENODE].filter((address) => frame.status(address) !== 'up')}
          />
        )
      }
      messages={frameLayout?.messages ?? []}
      zoom={zoom}
      tableView={layers.table && <HdfsTable picture={viewModel} />}
      layers={viewMenu}
      showActionsOnPhone={!hasJob}
      actions={<Actions world={world} selected={chosen} />}
    />
  )
}
