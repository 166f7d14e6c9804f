import type { Recording } from '../../engine/record/recording.ts'
import type { SparkNodeState } from '../../protocols/spark/state.ts'
import { fitFigureIntoBox, isNarrowBox } from '../../scene/graphics/figureSpace.ts'
import { memoizeLast } from '../../scene/memoizeLast.ts'
import type { SceneInput } from '../../scene/sceneInput.ts'
import { chooseClusterParts, layOutSparkMessages, layOutSparkNodes } from './layout/clusterRow.ts'
import { layOutDependencyArrows } from './layout/dependencyArrows.ts'
import { layOutLineage } from './layout/lineageLayout.ts'
import { buildLineageModel, buildLineageOfWholeRun } from './model/lineageModel.ts'

export type SparkScene = ReturnType<typeof buildSparkScene>

const measureRun = memoizeLast((recording: Recording<SparkNodeState>, length: number) =>
  buildLineageOfWholeRun(recording.frame(length)),
)

/**
 * Lays out the lineage graph above the driver and the executors.
 *
 * @param focusRdd the hidden RDD that the user has brought into view.
 */
export function buildSparkScene(input: SceneInput<SparkNodeState>, focusRdd?: number) {
  const { frame, recording, box, toggles, chosen } = input
  const space = fitFigureIntoBox(input, {
    size: { width: 1000, height: 500 },
    maxZoom: 1.4,
    compactSize: { width: 900, height: 360 },
    margins: isNarrowBox(box) ? { left: 8, top: 12 } : { top: 18 },
    minSize: { height: 190 },
  })
  const model = buildLineageModel(frame)
  const lastOutline = measureRun(recording, recording.length)
  // The layout normally reserves columns for all RDDs that exist at the end of the run. But running the program again
  // clears the lineage, so this frame may have more RDDs than the last frame. This frame's RDDs are then used.
  const outline = lastOutline.rdds.length < model.driver.rdds.length ? buildLineageOfWholeRun(frame) : lastOutline
  const clusterParts = chooseClusterParts(frame, {
    showsMessages: toggles.messages,
    isRequired: input.keySteps === undefined || chosen !== undefined,
  })
  const layout = layOutLineage(outline, model, {
    ...space,
    focusRdd,
    clusterParts,
    subject: input.keyStep?.subjects.parts?.[0],
    showsEveryRdd: toggles.everyRdd,
  })
  const nodes = layOutSparkNodes(clusterParts === 'none' ? [] : frame.addresses, layout.cluster)
  return {
    space,
    frame,
    outline,
    model,
    layout,
    toggles,
    chosen,
    nodes,
    ...(toggles.dependencies ? layOutDependencyArrows(layout, model) : { arrows: [], files: [] }),
    messages: clusterParts === 'messages' ? layOutSparkMessages(frame, nodes, layout.cluster) : undefined,
  }
}
