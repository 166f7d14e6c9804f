import { maxOverItems, minOverItems } from '../../engine/text/collections.ts'
import type { SparkNodeState } from '../../protocols/spark/state.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SvgGroupWithHiddenText } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { LineageGraph } from './components/LineageGraph.tsx'
import { buildSparkScene } from './scene.ts'

const BOX = { width: 670, height: 434 }
const TOGGLES = { dependencies: true, tasks: true, messages: true }
const MARGIN = 8

export default {
  lab: 'spark',
  Drawing({ frame, config, width, height }) {
    const scene = buildSparkScene(createStillSceneInput(frame, config, BOX, TOGGLES))
    const { layout } = scene
    // The thumbnail hides all text, so it is cropped to the partitions and leaves out the headers and the footer.
    const columns = layout.slots.filter(({ isFold }) => !isFold)
    const left = minOverItems(columns, ({ x }) => x, layout.width)
    const right = maxOverItems(columns, ({ x, width }) => x + width, left + 1)
    const top = minOverItems(columns, ({ lane }) => lane.top, layout.bottom)
    const viewBox = `${left - MARGIN} ${top} ${right - left + 2 * MARGIN} ${layout.bottom - top + MARGIN}`
    return (
      <svg x={MARGIN} width={width - 2 * MARGIN} height={height} viewBox={viewBox} aria-hidden="true">
        <SvgGroupWithHiddenText>
          <LineageGraph {...scene} />
        </SvgGroupWithHiddenText>
      </svg>
    )
  },
} satisfies LabThumbnail<SparkNodeState>
