import { useMemo } from 'react'
import { distinctItems, idsOfItems, namesOfItems } from '../../../engine/text/collections.ts'
import { MAPREDUCE_CLIENT, NAMENODE } from '../../../protocols/mapreduce/state.ts'
import { selectStatesWithoutMessages } from '../../../store/player/mainMoves.ts'
import { useIsSteppingByKeySteps } from '../../../store/player/player.ts'
import type { ElementSize } from '../../../ui/hooks/useElementSize.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useMainMoveSelector } from '../../../ui/stage/useMainMoveSelector.ts'
import { useOutcomeMoment } from '../../../ui/stage/useOutcomeMoment.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { JobActionBar } from '../../mapreduce/controls/JobActionBar.tsx'
import { useMapReduceToggles } from '../../mapreduce/controls/useMapReduceToggles.ts'
import { findDiagramArea } from '../../mapreduce/diagrams/ScaledDiagram.tsx'
import { selectMovesOfHdfs } from '../../mapreduce/model/mainMoves.ts'
import type { MapReduceRun } from '../../mapreduce/typedRun.ts'
import { HdfsActionBar } from '../controls/HdfsActionBar.tsx'
import { useIsRaceAgainstRepair } from '../controls/HdfsWaitControl.tsx'
import { buildHdfsNodeOrBlockMenu } from '../controls/menuItems.ts'
import { BlockSizeChart } from '../diagrams/BlockSizeChart.tsx'
import { HadoopClusterDiagram } from '../diagrams/HadoopClusterDiagram.tsx'
import { hasCompletePipeline, PipelineRaceChart } from '../diagrams/PipelineRaceChart.tsx'
import { RepairTimeChart } from '../diagrams/RepairTimeChart.tsx'
import { PLACEMENT_BOARD_HEIGHT, ReplicaPlacementBoard } from '../diagrams/ReplicaPlacementBoard.tsx'
import { layOutHdfsFigureAtStep } from '../layout/hdfsFrameLayout.ts'
import { layOutHdfsFigure } from '../layout/hdfsLayout.ts'
import { listFileStrips } from '../model/fileStrips.ts'
import { buildHdfsViewModel } from '../model/hdfsViewModel.ts'
import { RACING_BLOCK } from '../model/repairHistory.ts'
import { reserveBlockPositionsForRun } from '../model/reservedSlots.ts'
import { HdfsFigure } from './HdfsFigure.tsx'
import { HdfsTable } from './HdfsTable.tsx'

/** The HDFS stage. It shows the namenode's metadata above the racks and their datanodes. */
export function HdfsStage({ opened }: { opened: MapReduceRun }) {
  const [frame, moment] = useOutcomeMoment(opened)
  const { scenario, recording, isRecording } = opened
  const { config } = scenario
  const stage = useStage(useMapReduceToggles().toggles)
  const { size, zoom, chosen, toggles } = stage
  const hasJob = config.input !== undefined
  const Actions = hasJob ? JobActionBar : HdfsActionBar
  const isConclusion =
    useIsSteppingByKeySteps() && !frame.next && opened.branch === 0 && scenario.beats?.at(-1)?.at === 'end'
  const viewModel = useMemo(() => buildHdfsViewModel(frame, config, isConclusion), [frame, config, isConclusion])
  const blocks = useMemo(
    () => distinctItems(viewModel.datanodes.flatMap((datanode) => idsOfItems(datanode.blocks))),
    [viewModel],
  )
  // Every block of the run gets a fixed position in advance, so that blocks do not move between steps.
  const slots = useMemo(
    () => (isRecording ? undefined : reserveBlockPositionsForRun(recording, config)),
    [isRecording, recording, config],
  )
  const isRace = useIsRaceAgainstRepair(scenario)
  const frameLayout = useMemo(() => {
    if (size === undefined) return undefined
    const block = blocks.find((id) => id === chosen) ?? (isRace ? RACING_BLOCK : undefined)
    const height = size.height - (toggles.placement ? PLACEMENT_BOARD_HEIGHT * zoom : 0)
    const layout = layOutHdfsFigure({ ...size, height }, zoom, viewModel.racks, {
      hasNamenode: toggles.namenode,
      hasClient: toggles.client,
      hasTableFooter: toggles.durability,
    })
    const shown = toggles.highlight ? viewModel : { ...viewModel, currentBlocks: [] }
    return layOutHdfsFigureAtStep(frame, shown, layout, toggles, block, slots)
  }, [frame, viewModel, blocks, chosen, size, zoom, toggles, slots, isRace])
  const datanodes = namesOfItems(viewModel.datanodes)
  const area = findDiagramArea(size)
  const cluster =
    area && toggles.cluster ? <HadoopClusterDiagram frame={frame} hdfs={viewModel} area={area} /> : undefined
  const isAboutMessage = frameLayout?.hops.some(({ transfer }) => transfer.isAcknowledging)
  const failure = toggles.diskFailure ? 'disk failed' : 'crashed'
  const Chart = toggles.repair ? RepairTimeChart : PipelineRaceChart
  const hasChart = toggles.repair || (toggles.race && hasCompletePipeline(opened))
  const drawChart = (size: ElementSize) => {
    if (hasChart) return <Chart {...{ opened, size, failure }} />
    const file = toggles.blockSize && listFileStrips(viewModel).find(({ bytes }) => bytes)
    if (file) return <BlockSizeChart {...{ file, viewModel, size, toggles }} net_mb_s={config.costs.net_mb_s} />
    return cluster
  }
  const diagram = size && drawChart(size)
  useMainMoveSelector(diagram ? selectStatesWithoutMessages : selectMovesOfHdfs)
  const figure = frameLayout && (
    <>
      <HdfsFigure drawing={frameLayout} selected={chosen} />
      {toggles.placement && <ReplicaPlacementBoard opened={opened} drawing={frameLayout} />}
    </>
  )
  return (
    <StageFigure
      stage={{ ...stage, selected: chosen }}
      subject={isAboutMessage && !diagram && 'message'}
      label={`HDFS with ${datanodes.length} datanodes and ${blocks.length} blocks`}
      ids={[MAPREDUCE_CLIENT, NAMENODE, ...datanodes, ...blocks]}
      moment={moment}
      menuTitle={String}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(id) =>
        buildHdfsNodeOrBlockMenu(
          String(id),
          opened.frame,
          moment ? buildHdfsViewModel(opened.frame, config, false) : viewModel,
        )
      }
      staticShapes={diagram ?? figure}
      zoom={frameLayout?.layout.zoom}
      messages={diagram ? undefined : frameLayout?.messages}
      tableView={<HdfsTable model={viewModel} />}
      actions={<Actions world={opened.frame} selected={chosen} />}
    />
  )
}
