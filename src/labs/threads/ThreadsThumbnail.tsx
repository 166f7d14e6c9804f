import type { ThreadsNodeState } from '../../protocols/threads/state.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { ThreadsFigure } from './components/ThreadsFigure.tsx'
import { buildThreadsScene } from './scene.ts'

const HEIGHT = 320

export default {
  lab: 'threads',
  Drawing({ frame, config, width, height }) {
    const box = { width: (width * HEIGHT) / height, height: HEIGHT }
    const scene = buildThreadsScene(createStillSceneInput(frame, config, box, { trace: false, orders: false }))
    return (
      <SceneThumbnail {...{ width, box }} scene={{ space: scene.space }}>
        <ThreadsFigure {...scene} />
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<ThreadsNodeState>
