import type { RaftConfig } from '../../protocols/raft/config.ts'
import type { RaftNodeState } from '../../protocols/raft/state.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { RaftFigure } from './components/RaftFigure.tsx'
import { buildRaftScene } from './scene.ts'

const HEIGHT = 316
const TOGGLES = { logs: true, timers: true, majority: true, messages: true }

export default {
  lab: 'raft',
  Drawing({ frame, config, width, height }) {
    const box = { width: (width * HEIGHT) / height, height: HEIGHT }
    const scene = buildRaftScene(createStillSceneInput(frame, config, box, TOGGLES))
    return (
      <SceneThumbnail {...{ width, box, scene }}>
        <RaftFigure scene={scene} />
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<RaftNodeState, RaftConfig>
