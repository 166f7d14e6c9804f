import { useMemo, useState } from 'react'
import { sentenceToText } from '../../../engine/record/stepNote.ts'
import { formatCount } from '../../../engine/text/plural.ts'
import { SPARK_DRIVER_ADDRESS } from '../../../protocols/spark/state.ts'
import { convertMessagesToScreenPixels } from '../../../scene/graphics/messagePlacement.ts'
import { selectMessageRounds, selectStatesWithoutMessages } from '../../../store/player/mainMoves.ts'
import { useSteppingMode } from '../../../store/player/player.ts'
import { useDisplayedKeyStep } from '../../../store/player/useDisplayedKeyStep.ts'
import { type FigureSizingRule, useSpaceAvailableToFigure } from '../../../ui/stage/fitFigureIntoStage.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useMainMoveSelector } from '../../../ui/stage/useMainMoveSelector.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { SparkActionBar } from '../controls/SparkActionBar.tsx'
import { buildSparkNodeMenu } from '../controls/sparkNodeMenu.ts'
import { OnDemandProgramEditor } from '../editor/ProgramEditorButton.tsx'
import { chooseClusterParts, layOutSparkMessages, layOutSparkNodes } from '../layout/clusterRow.ts'
import { layOutLineage } from '../layout/lineageLayout.ts'
import { buildLineageModel, buildLineageOfWholeRun } from '../model/lineageModel.ts'
import { LINEAGE_TOGGLES } from '../model/lineageToggles.ts'
import type { SparkRun } from '../typedRun.ts'
import { useSparkRun } from '../typedRun.ts'
import { LineageGraph } from './LineageGraph.tsx'
import { LineageTableView } from './LineageTableView.tsx'
import styles from './lineage.module.css'
import { RevealHiddenRddButtons } from './RevealHiddenRddButtons.tsx'
import { SparkNodeRow } from './SparkNodeRow.tsx'
import { useProgramWarningNotice } from './useProgramWarningNotice.ts'

const SIZING: FigureSizingRule = ({ isPhone, margin }) => ({
  normal: { maxZoom: 1.4, width: 1000, height: 500 },
  presenter: { maxZoom: 2.1, width: 900, height: 360 },
  left: isPhone ? 8 : margin,
  top: isPhone ? 12 : 18,
  minHeight: 190,
})

/** The figure of the Spark lab: the lineage graph above the driver and the executors. */
export function SparkLabStage() {
  const run = useSparkRun()
  useProgramWarningNotice()
  return (
    run && (
      <>
        <Stage run={run} />
        <OnDemandProgramEditor />
      </>
    )
  )
}

function Stage({ run: { frame, recording, length } }: { run: SparkRun }) {
  const stage = useStage(LINEAGE_TOGGLES)
  const space = useSpaceAvailableToFigure(stage, SIZING)
  const model = useMemo(() => buildLineageModel(frame), [frame])
  const lastOutline = useMemo(() => buildLineageOfWholeRun(recording.frame(length)), [recording, length])
  // The layout normally reserves columns for all RDDs that exist at the end of the run. But running the program again
  // clears the lineage, so this frame may have more RDDs than the last frame. This frame's RDDs are then used.
  const outline = lastOutline.rdds.length < model.driver.rdds.length ? buildLineageOfWholeRun(frame) : lastOutline
  // Hidden columns that the user has brought into view stay in view until the user moves to another step.
  const [opened, setOpened] = useState<{ frame: unknown; rdd: number }>()
  const focusRdd = opened?.frame === frame ? opened.rdd : undefined
  const keyStep = useDisplayedKeyStep()
  const headline = keyStep?.headline ? sentenceToText(keyStep.headline) : keyStep?.definition.claim
  const showsEveryRdd = stage.toggles.everyRdd
  const clusterParts = chooseClusterParts(frame, {
    showsMessages: stage.toggles.messages,
    isRequired: useSteppingMode() !== 'keySteps' || stage.chosen !== undefined,
  })
  const layout = useMemo(
    () => layOutLineage(outline, model, { ...space, focusRdd, headline, showsEveryRdd, clusterParts }),
    [outline, model, space, focusRdd, headline, showsEveryRdd, clusterParts],
  )
  const nodes = useMemo(() => layOutSparkNodes(frame.addresses, layout.cluster), [frame, layout])
  const messages = useMemo(
    () => convertMessagesToScreenPixels(layOutSparkMessages(frame, nodes, layout.cluster), space.zoom, space.origin),
    [frame, nodes, layout, space],
  )
  useMainMoveSelector(clusterParts === 'messages' ? selectMessageRounds : selectStatesWithoutMessages)
  const isEmpty = outline.rdds.length === 0
  return (
    <StageFigure
      stage={stage}
      label={`Lineage graph of ${formatCount(model.driver.definedRdds, 'RDD')}, with the driver and the executors`}
      ids={frame.addresses}
      menuTitle={(node) => (node === SPARK_DRIVER_ADDRESS ? 'Driver' : `Executor ${node}`)}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(node) => buildSparkNodeMenu(frame, node)}
      staticShapes={
        <g className={styles.figure} transform={space.transform} data-key-object>
          {!isEmpty && (
            <LineageGraph
              outline={outline}
              model={model}
              layout={layout}
              chosen={stage.chosen}
              toggles={stage.toggles}
            />
          )}
          {clusterParts !== 'none' && (
            <SparkNodeRow frame={frame} nodes={nodes} chosen={stage.chosen} isDimmed={!stage.toggles.messages} />
          )}
        </g>
      }
      messages={clusterParts === 'messages' ? messages : []}
      zoom={space.zoom}
      tableView={<LineageTableView model={model} />}
      emptyText={
        isEmpty && !stage.toggles.table ? 'The lineage graph appears when the program creates an RDD.' : undefined
      }
      actions={<SparkActionBar />}
    >
      {stage.size && !stage.toggles.table && (
        <RevealHiddenRddButtons layout={layout} space={space} onFocus={(rdd) => setOpened({ frame, rdd })} />
      )}
    </StageFigure>
  )
}
