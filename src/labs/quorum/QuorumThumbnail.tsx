import type { QuorumConfig } from '../../protocols/quorum/config.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { QuorumFigure } from './components/QuorumFigure.tsx'
import { buildQuorumScene } from './scene.ts'
import { DEFAULT_QUORUM_TOGGLES } from './toggles.ts'

const TOGGLES = { ...DEFAULT_QUORUM_TOGGLES, ways: false, trees: false, captions: false }
/** The figure is laid out in a box that is this many times as large as the thumbnail. */
const BOX_RATIO = 2.5

export default {
  lab: 'quorum',
  Drawing({ frame, config, width, height }) {
    const box = { width: BOX_RATIO * width, height: BOX_RATIO * height }
    const scene = buildQuorumScene(createStillSceneInput(frame, config, box, TOGGLES))
    return (
      <SceneThumbnail {...{ width, box, scene }}>
        <QuorumFigure shapes={scene.shapes} />
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<unknown, QuorumConfig>
