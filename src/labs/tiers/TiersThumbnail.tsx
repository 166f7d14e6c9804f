import type { WebTiersConfig } from '../../protocols/tiers/config.ts'
import type { WebTiersNodeState } from '../../protocols/tiers/messages.ts'
import { createStillSceneInput } from '../../scene/sceneInput.ts'
import { SceneThumbnail } from '../../ui/stage/ThumbnailParts.tsx'
import type { LabThumbnail } from '../lab.ts'
import { ReplyTimeBars } from './components/ReplyTimeBars.tsx'
import { WebTiersNodeShapes } from './components/WebTiersNodeShapes.tsx'
import { buildWebTiersScene } from './scene.ts'

const HEIGHT = 229

export default {
  lab: 'tiers',
  Drawing({ frame, config, width, height }) {
    const box = { width: (width * HEIGHT) / height, height: HEIGHT }
    const scene = buildWebTiersScene(createStillSceneInput(frame, config, box, {}))
    return (
      <SceneThumbnail {...{ width, box, scene }}>
        <WebTiersNodeShapes {...scene} />
        <ReplyTimeBars {...scene} />
      </SceneThumbnail>
    )
  },
} satisfies LabThumbnail<WebTiersNodeState, WebTiersConfig>
