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
import { ActionBar } from '../ActionBar.tsx'
import { useStageLayers } from '../layers.ts'
import { drawHdfs } from './drawing/drawing.ts'
import { layOut } from './drawing/layout.ts'
import { HdfsFigure } from './figure/HdfsFigure.tsx'
import { HdfsActions } from './HdfsActions.tsx'
import { HdfsTable } from './HdfsTable.tsx'
import { menuOf } from './menu.ts'
import { hdfsPictureOf } from './picture/picture.ts'
import { seatingOf } from './picture/seating.ts'

/** The HDFS stage. It shows the namenode's metadata above the racks and their datanodes. */
export function HdfsStage({ opened }: { opened: OpenRun }) {
  const { frame, scenario, recording, isRecording } = opened
  const config = scenario.config as MapReduceConfig
  const presenting = useView((view) => view.presenting)
  const chosen = useView((view) => view.selected)
  const viewMenu = useStageLayers().layers
  const layers = useLayerVisibility(viewMenu)
  const hasJob = config.input !== undefined
  const Actions = hasJob ? ActionBar : HdfsActions
  const box = useRef<HTMLDivElement>(null)
  const size = useElementSize(box)
  const zoom = useFigureZoom()
  const picture = useMemo(() => hdfsPictureOf(frame, config), [frame, config])
  const blocks = useMemo(
    () => [
      ...new Set(picture.racks.flatMap(({ datanodes }) => datanodes.flatMap((one) => one.blocks.map(({ id }) => id)))),
    ],
    [picture],
  )
  // Presenter mode reserves a slot for every block, so that nothing jumps between steps. Otherwise the current blocks
  // use all the space.
  const seating = useMemo(
    () => (presenting && !isRecording ? seatingOf(recording, config) : undefined),
    [presenting, isRecording, recording, config],
  )
  const drawing = useMemo(() => {
    if (size === undefined) return undefined
    const block = blocks.find((id) => id === chosen) ?? picture.block
    return drawHdfs(frame, picture, layOut(size, zoom, picture.racks, presenting), layers, block, seating)
  }, [frame, picture, blocks, chosen, size, zoom, presenting, layers, seating])
  const world = frame as World<MapReduceState>
  const datanodes = picture.racks.flatMap((rack) => rack.datanodes.map(({ name }) => name))
  return (
    <StageFigure
      box={box}
      size={size}
      label={`HDFS with ${datanodes.length} datanodes and ${blocks.length} blocks`}
      ids={[MAPREDUCE_CLIENT, NAMENODE, ...datanodes, ...blocks]}
      selected={chosen}
      menuTitle={String}
      menuOf={(id) => menuOf(String(id), world, picture)}
      staticLayer={
        drawing && (
          <HdfsFigure
            drawing={drawing}
            selected={chosen}
            down={[MAPREDUCE_CLIENT, NAMENODE].filter((address) => frame.status(address) !== 'up')}
          />
        )
      }
      messages={drawing?.messages ?? []}
      zoom={zoom}
      tableView={layers.table && <HdfsTable picture={picture} />}
      layers={viewMenu}
      showActionsOnPhone={!hasJob}
      actions={<Actions world={world} selected={chosen} />}
    />
  )
}
