import { useState } from 'react'
import { formatCount } from '../../../engine/text/plural.ts'
import { SPARK_DRIVER_ADDRESS } from '../../../protocols/spark/state.ts'
import { selectMessageRounds, selectStatesWithoutMessages } from '../../../store/player/mainMoves.ts'
import { PartitionOutlines } from '../../../ui/stage/overlays/PartitionOutlines.tsx'
import { StageFigure } from '../../../ui/stage/StageFigure.tsx'
import { useMainMoveSelector } from '../../../ui/stage/useMainMoveSelector.ts'
import { useScene } from '../../../ui/stage/useScene.ts'
import { useSceneInput } from '../../../ui/stage/useSceneInput.ts'
import { useStage } from '../../../ui/stage/useStage.ts'
import { SparkActionBar } from '../controls/SparkActionBar.tsx'
import { buildSparkNodeMenu } from '../controls/sparkNodeMenu.ts'
import { OnDemandProgramEditor } from '../editor/ProgramEditorButton.tsx'
import { LINEAGE_TOGGLES } from '../model/lineageToggles.ts'
import { buildSparkScene } from '../scene.ts'
import type { SparkRun } from '../typedRun.ts'
import { useSparkRun } from '../typedRun.ts'
import { LineageGraph } from './LineageGraph.tsx'
import { LineageTableView } from './LineageTableView.tsx'
import styles from './lineage.module.css'
import { RevealHiddenRddButtons } from './RevealHiddenRddButtons.tsx'
import { SparkNodeRow } from './SparkNodeRow.tsx'
import { useProgramWarningNotice } from './useProgramWarningNotice.ts'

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

function Stage({ run }: { run: SparkRun }) {
  const stage = useStage(LINEAGE_TOGGLES)
  const input = useSceneInput(run, stage)
  const { frame } = run
  // Hidden columns that the user has brought into view stay in view until the user moves to another step.
  const [opened, setOpened] = useState<{ frame: unknown; rdd: number }>()
  const focusRdd = opened?.frame === frame ? opened.rdd : undefined
  const scene = useScene(stage, buildSparkScene, input, focusRdd)
  const { model, layout, messages } = scene
  useMainMoveSelector(messages ? selectMessageRounds : selectStatesWithoutMessages)
  const isEmpty = scene.outline.rdds.length === 0
  return (
    <StageFigure
      stage={stage}
      space={scene.space}
      label={`Lineage graph of ${formatCount(model.driver.definedRdds, 'RDD')}, with the driver and the executors`}
      ids={frame.addresses}
      menuTitle={(node) => (node === SPARK_DRIVER_ADDRESS ? 'Driver' : `Executor ${node}`)}
      overlay={<PartitionOutlines stage={stage} frame={frame} />}
      menuOf={(node) => buildSparkNodeMenu(frame, node)}
      staticShapes={
        <g className={styles.figure} data-key-object>
          {!isEmpty && <LineageGraph {...scene} />}
          <SparkNodeRow {...scene} />
        </g>
      }
      messages={messages}
      tableView={<LineageTableView model={model} />}
      emptyText={
        isEmpty && !stage.toggles.table ? 'The lineage graph appears when the program creates an RDD.' : undefined
      }
      actions={<SparkActionBar />}
    >
      {stage.size && !stage.toggles.table && (
        <RevealHiddenRddButtons layout={layout} onFocus={(rdd) => setOpened({ frame, rdd })} />
      )}
    </StageFigure>
  )
}
